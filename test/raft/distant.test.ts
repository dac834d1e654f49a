/** Under steady load, a distant server always trails the leader. All runs use seed 1. */
import { describe, expect } from 'vitest';
import type { RaftState } from '../../protocols/raft/state.ts';
import type { World } from '../../sim/engine/index.ts';
import { slow } from '../helpers/slow.ts';
import { played } from '../partitioning/witness.ts';

const stateOf = (world: World, node: number) => world.nodes[node]?.state as RaftState;
const votersOf = (world: World) => stateOf(world, 0).configurations.at(-1)?.configuration.voters;

describe('the promotion of a learner', () => {
  const change = (at: string, fields: object) => ({
    at,
    request: { node: 'n1', type: 'change-membership', ...fields },
  });
  const scenarioWith = (...faults: object[]) => ({
    protocol: 'raft',
    options: { members: ['n1', 'n2', 'n3'] },
    cluster_config: { nodes: 4 },
    workload: { clients: 10 },
    duration: '1200ms',
    schedule: ['expire n1 election'],
    faults: [
      { at: '0s', delay: { median: '20ms', between: 'n4' } },
      change('300ms', { learn: 'n4' }),
      ...faults,
      change('1s', { add: 'n4' }),
    ],
  });

  slow('succeeds at the first request if it keeps pace', () => {
    const world = played(scenarioWith());
    expect(world.violation).toBeNull();
    expect(votersOf(world)).toContain('n4');
    const { violation } = played({ ...scenarioWith(), mutants: ['learner-awaits-quiet'] });
    expect(violation?.invariant).toBe('raft/promotes-learner');
  });

  slow('is refused if it has fallen behind', () => {
    const scenario = scenarioWith({ at: '600ms', crash: 'n4' });
    const world = played(scenario);
    expect(world.violation).toBeNull();
    expect(votersOf(world)).not.toContain('n4');
    const { violation } = played({ ...scenario, mutants: ['promote-before-applied'] });
    expect(violation?.invariant).toBe('raft/promotion');
  });
});

describe('a follower that has needed a snapshot', () => {
  const scenario = {
    protocol: 'raft',
    options: { snapshot_threshold: 20 },
    cluster_config: { nodes: 3 },
    workload: { clients: 20 },
    duration: '2s',
    schedule: ['expire n1 election'],
    faults: [
      { at: '0s', delay: { median: '30ms', between: 'n3' } },
      { at: '200ms', crash: 'n3', for: '300ms' },
    ],
  };

  slow('goes on from the log', () => {
    const installed = new Set<number>();
    const world = played(scenario, (now) => {
      const sent = stateOf(now, 0).progress['n3']?.snapshot;
      if (sent && now.now > 1_000_000) installed.add(sent.lastIncludedIndex);
    });
    expect(world.violation).toBeNull();
    expect([...installed]).toEqual([]);
    expect(stateOf(world, 2).commitIndex).toBeGreaterThan(0.8 * stateOf(world, 0).commitIndex);
    const { violation } = played({ ...scenario, mutants: ['compaction-outruns-follower'] });
    expect(violation?.invariant).toBe('raft/snapshot-suffices');
  });
});
