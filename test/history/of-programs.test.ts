/** Histories that programs record with `operation` are checked in the forms that programs use. */
import { expect, test } from 'vitest';
import { recordedHistory } from '../../invariants/history/of-programs.ts';
import type { Plain, WorldView } from '../../sim/engine/index.ts';
import { Operations } from '../../sim/programs/machine/operations.ts';

type Call = readonly [input: Plain, output: Plain];
const give = (type: string, value: Plain): Call => [{ type, key: 'k', value }, 'OK'];
const ask = (type: string, answer: Plain): Call => [{ type, key: 'k' }, answer];

function verdictOf(consistency: string, calls: readonly Call[]): string {
  const operations = new Operations();
  for (const [id, [input, output]] of calls.entries()) {
    operations.add({ id, input, outcome: 'info', output: null });
    operations.add({ id, input: null, outcome: 'ok', output });
  }
  const nodes = [{ id: 'shop', incarnation: 0, state: { operations } }];
  const world = { nodes, now: 0, eventIndex: 0 } as unknown as WorldView;
  const monitor = recordedHistory(consistency).create(world);
  monitor.afterEvent(world, 0);
  if (monitor.atStop?.(world) !== null) return 'violated';
  return monitor.judged === true ? 'held' : 'open';
}

const twice = [give('enqueue', 1), ask('dequeue', 1), ask('dequeue', 1)];

test.each<[string, string, string, Call[]]>([
  [
    'get and put of any values',
    'linearizable',
    'held',
    [ask('get', null), give('put', { a: 1 }), ask('get', { a: 1 })],
  ],
  [
    'a swap that answers true',
    'linearizable',
    'held',
    [[{ type: 'cas', key: 'k', from: null, to: 1 }, true], ask('read', 1)],
  ],
  ['a counter', 'linearizable', 'held', [give('add', 2), give('add', 2), ask('read', 4)]],
  ['a set that lacks an element', 'eventual', 'violated', [give('add', 2), ask('read', [])]],
  ['adds that have not been read yet', 'linearizable', 'open', [give('add', 2)]],
  ['a read before the first add', 'linearizable', 'open', [ask('read', 0)]],
  ['a message that comes twice', 'linearizable', 'violated', twice],
  ['a message that comes twice', 'eventual', 'held', twice],
  ['a lost message', 'eventual', 'violated', [give('enqueue', 1), ask('dequeue', null)]],
])('for %s, %s is %s', (_what, consistency, verdict, calls) => {
  expect(verdictOf(consistency, calls)).toBe(verdict);
});

test('a history that cannot be checked is a usage error, not a violation', () => {
  expect(() => verdictOf('linearizable', [give('buy', 1)])).toThrow(
    /^shop: .*buy.*expected a type/,
  );
  expect(() => verdictOf('causal', twice)).toThrow('consistency failed: causal can be checked for');
});
