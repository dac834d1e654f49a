/** Paxos needs atomic writes. These runs show the limit that the manual states for torn ones. */
import { expect, test } from 'vitest';
import { runText } from '../helpers/scenario-run.ts';
import { stateOf, violated } from './scripts.ts';

/** n1 crashes while it writes its second snapshot. The seed decides which fields a tear keeps. */
function crashDuringCompaction(faults: object[], seed: string) {
  const scenario = {
    protocol: 'multi-paxos',
    options: { snapshot_threshold: 1 },
    cluster_config: { nodes: 1 },
    disk: { sync_ms: 5 },
    workload: { clients: 0 },
    duration: '6s',
    schedule: [
      'fire n1 election',
      'deliver n1 disk',
      'request n1 put x 1',
      'run 20ms',
      'request n1 put x 2',
      'deliver n1 disk',
      ...faults,
      'crash n1',
      'restart n1',
    ],
  };
  return runText(JSON.stringify(scenario), seed);
}

test('a torn write may keep a compaction and lose its snapshot, which stalls the log', () => {
  const world = crashDuringCompaction([{ disk: { nodes: 'n1', problem: 'torn-write' } }], '4');
  expect(stateOf(world, 'n1')).toMatchObject({ accepted: { base: 2 }, snapshot: { slot: 1 } });
  expect(violated(world)).toBe('multi-paxos/liveness');
});

test('a crash that loses the whole write does no harm', () => {
  const world = crashDuringCompaction([], '4');
  expect(stateOf(world, 'n1')).toMatchObject({ decided: 2 });
  expect(violated(world)).toBeNull();
});
