/** Runs Multi-Paxos by a schedule, with all invariants that it promises. */
import { further } from '../../protocols/multi-paxos/invariants/index.ts';
import type { MultiPaxosState } from '../../protocols/multi-paxos/state.ts';
import type { World } from '../../sim/engine/index.ts';
import { runText } from '../helpers/scenario-run.ts';

/** Disks sync at once, and the run stops after the schedule. `more` has further keys. */
export function scripted(nodes: number, options: object, schedule: unknown[], more = {}): World {
  const scenario = {
    protocol: 'multi-paxos',
    options,
    cluster_config: { nodes },
    disk: { sync_ms: 0 },
    workload: { clients: 0 },
    invariants: further.map(({ id }) => id),
    duration: '60s',
    schedule,
    after_schedule: 'stop',
    ...more,
  };
  return runText(JSON.stringify(scenario), '1');
}

export function stateOf(world: World, name: string): MultiPaxosState {
  return world.nodes[world.nodeIds.indexOf(name)]?.state as MultiPaxosState;
}

export function violated(world: World): string | null {
  return (world.violation ?? world.finish())?.invariant ?? null;
}
