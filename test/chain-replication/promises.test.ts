/** What chain replication promises, and that a server rejoins under load. */
import { expect, test } from 'vitest';
import { chainReplicationEntry as entry } from '../../protocols/chain-replication/entry.ts';
import { promisesOf, USUAL_FACTS } from '../../sim/scenario/index.ts';
import { runText } from '../helpers/scenario-run.ts';
import { searchFinds } from '../helpers/search-finds.ts';
import { slow } from '../helpers/slow.ts';

const PROGRESS = 'chain-replication/progress';

test.each([
  [{}, 3, 'linearizable', true],
  [{ reads: 'confirmed' }, 3, 'linearizable', true],
  [{ reads: 'tail' }, 3, 'nothing', true],
  [{ reads: 'tail' }, 2, 'linearizable', true],
  [{ alive_ms: 200 }, 3, 'linearizable', false],
])('%j on %i nodes promises %s, and progress: %s', (options, nodes, consistency, progress) => {
  const promised = promisesOf(entry, options, { ...USUAL_FACTS, nodes });
  expect(promised).toMatchObject({ consistency, progress });
  expect(promised.invariants.includes(PROGRESS)).toBe(progress);
});

test('heartbeats that are slower than the timeout get a warning', () => {
  expect(entry.optionWarnings?.({}, USUAL_FACTS)).toEqual([]);
  expect(entry.optionWarnings?.({ alive_ms: 200 }, USUAL_FACTS)).toMatchObject([
    { option: 'alive_ms' },
  ]);
});

const underLoad = (more: string) => `
protocol: chain-replication
cluster_config: { nodes: 3 }
invariants: [${PROGRESS}]
workload: { clients: 20, operations: { kind: map, keys: 100, reads: 0 } }
faults:
  - { at: 100ms, crash: n2, for: 500ms }
${more}`;

slow.each([4, 64])('a server rejoins under load with max_entries: %i (seed 1)', (entries) => {
  const text = underLoad(`duration: 2s\noptions: { max_entries: ${entries} }`);
  const world = runText(text, '1');
  expect(world.violation).toBeNull();
  expect(world.nodes[2]?.state).toMatchObject({ configuration: { chain: ['n1', 'n2'] } });
});

slow('a tail that waits for a quiet moment never hands over (seed 1)', () => {
  const world = runText(underLoad('duration: 8s\nmutants: [chain-join-awaits-quiet]'), '1');
  expect(world.violation?.message).toBe(
    'n2 waits for the end of its join, without progress in 3000 ms without faults',
  );
});

searchFinds({ 'chain-read-unconfirmed': 250, 'chain-join-awaits-quiet': 3 });
