/** Elections after a change of acceptors that several proposers have missed. */
import { expect } from 'vitest';
import { subject } from '../../sim/load/run/index.ts';
import { runScenario } from '../../sim/trace/run-scenario.ts';
import { slow } from '../helpers/slow.ts';

const SUFFICE = 'multi-paxos/current-acceptors-suffice';

/** n1 replaces n2. The `stale` acceptors miss that, and the `crashed` ones then stay down. */
function missed(nodes: number, stale: string, crashed: string, more: object = {}): object {
  const all = Array.from({ length: nodes }, (_, i) => `n${i + 1}`);
  const others = all.filter((node) => !stale.includes(node));
  return {
    protocol: 'multi-paxos',
    options: { acceptors: all.slice(1) },
    cluster_config: { nodes },
    invariants: [SUFFICE],
    duration: '7s',
    schedule: [
      'expire n2 election',
      'run 100ms',
      `partition ${stale} | ${others.join(' ')}`,
      'request n2 change-membership add=n1 remove=n2',
      'run 300ms',
      `crash ${crashed}`,
      'run 1s',
      'heal partitions',
    ],
    ...more,
  };
}

function violated(scenario: object, seeds: number): string[] {
  const tested = subject(JSON.stringify(scenario));
  return Array.from({ length: seeds }, (_, i) => {
    const run = runScenario(tested.prepare(String(i + 1)));
    expect(run.script).toBeNull();
    return run.violation?.invariant ?? [];
  }).flat();
}

const leases = { acceptors: ['n2', 'n3', 'n4', 'n5', 'n6'], reads: 'lease' };

slow.each([
  ['two stale rivals', missed(6, 'n5 n6', 'n2 n3 n4')],
  ['three stale rivals', missed(8, 'n6 n7 n8', 'n2 n3 n4 n5')],
  [
    'leases and load',
    missed(6, 'n5 n6', 'n2 n3 n4', { options: leases, workload: { clients: 1 } }),
  ],
])('with %s, a leader is elected in time (seeds 1 to 8)', (_, scenario) => {
  expect(violated(scenario, 8)).toEqual([]);
  const mutants = ['paxos-stale-rivals-not-told'];
  expect(violated({ ...scenario, mutants }, 8)).toContain(SUFFICE);
});
