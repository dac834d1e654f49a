/** The forms in which programs record their operations. */
import { expect, test } from 'vitest';
import { recordedHistory } from '../../invariants/history/index.ts';
import type { WorldView } from '../../sim/engine/index.ts';

/** The key of the violation, if any, of one program that makes these calls in turn. */
function violated(calls: readonly (readonly [input: object, output: unknown])[]) {
  const notes = calls.flatMap(([input, output], id) => [
    { id, input },
    { id, input: null, outcome: 'ok', output },
  ]);
  const operations = { version: notes.length, since: () => notes };
  const nodes = [{ id: 'client', incarnation: 0, state: { operations } }];
  const world = { nodes, now: 0, eventIndex: 0, config: {} } as unknown as WorldView;
  const monitor = recordedHistory('linearizable').create(world);
  monitor.afterEvent(world, 0);
  return monitor.atStop?.(world)?.key;
}

test.each(['read', 'get'])('a counter is read with %s', (type) => {
  const add = [{ type: 'add', key: 'x', value: 1 }, null] as const;
  expect(violated([add, add, [{ type, key: 'x' }, 2]])).toBeUndefined();
  expect(violated([add, add, [{ type, key: 'x' }, 3]])).toBe('sum too high');
});
