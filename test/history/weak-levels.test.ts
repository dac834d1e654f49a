/** What the weak levels of transactions forbid, and what they allow. */
import { expect, test } from 'vitest';
import { check, checkAndName } from '../../invariants/history/index.ts';
import type { History, MicroOperation } from '../../sim/history/index.ts';

function inTurn(...transactions: MicroOperation[][]): History {
  return transactions.map((output, i) => ({
    client: `c${i}`,
    input: {
      type: 'txn',
      ops: output.map(([f, key, value]) => [f, key, f === 'r' ? null : value]),
    },
    output,
    outcome: 'ok',
    invokedAt: 2 * i,
    completedAt: 2 * i + 1,
  }));
}

const uncommitted = { consistency: 'read-uncommitted' };

test.each([
  ['an invented element', [[7]], 'invalid'],
  ['an element twice', [[1, 1]], 'invalid'],
  ['an invented element beside a longer read', [[1, 2], [7]], 'invalid'],
  [
    'an element twice beside another read',
    [
      [1, 2],
      [2, 2],
    ],
    'invalid',
  ],
  ['reads that disagree', [[1, 2], [2]], 'valid'],
])('at read uncommitted, a history with %s', (_, lists, verdict) => {
  const reads = lists.map((list): MicroOperation[] => [['r', 'x', list]]);
  const history = inTurn([['append', 'x', 1]], [['append', 'x', 2]], ...reads);
  expect(checkAndName(history, 'list-append', uncommitted).verdict).toBe(verdict);
});

test('at read uncommitted, a register may return any written value, and no other', () => {
  const reading = (value: number): History =>
    inTurn(
      [
        ['w', 'x', 1],
        ['w', 'x', 2],
      ],
      [['r', 'x', value]],
    ).map((one, i) => (i === 0 ? { ...one, outcome: 'fail' } : one));
  expect(check(reading(1), 'rw-register', uncommitted).verdict).toBe('valid');
  const { counterexample } = checkAndName(reading(7), 'rw-register', uncommitted);
  expect(counterexample?.because.join()).toContain('no one wrote');
});

test("a transaction's own append does not decide the order of a list", () => {
  const history = inTurn(
    [
      ['append', 'y', 1],
      ['append', 'x', 2],
    ],
    [
      ['append', 'y', 4],
      ['r', 'y', [4]],
    ],
    [
      ['r', 'x', [2]],
      ['r', 'y', [1]],
    ],
  );
  expect(check(history, 'list-append', { consistency: 'read-atomic' }).verdict).toBe('valid');
});
