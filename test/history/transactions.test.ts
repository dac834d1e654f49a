/** Transactions: what single reads may return, and that explanations match the history. */
import { expect, test } from 'vitest';
import { checkListAppend } from '../../invariants/history/index.ts';
import { check } from '../../invariants/history/check.ts';
import type { History, Operation } from '../../sim/history/operation.ts';
import type { MicroOperation, Value } from '../../sim/history/vocabulary.ts';

/** A transaction between two times. Its reads include their results. */
const txn = (client: string, from: number, to: number, ...ops: MicroOperation[]): Operation => {
  const asked = ops.map(([f, key, value]) => [f, key, f === 'r' ? null : value]);
  const input = { type: 'txn', ops: asked };
  return { client, input, invokedAt: from, completedAt: to, outcome: 'ok', output: ops };
};

const failed = ({ output: _output, ...operation }: Operation): Operation => ({
  ...operation,
  outcome: 'fail',
});

const verdict = (history: History, consistency: string, initial?: Value): string =>
  check(history, 'rw-register', { consistency, ...(initial === undefined ? {} : { initial }) })
    .verdict;

test('registers and lists can begin with a value', () => {
  const seven = [txn('a', 1, 2, ['r', 'k', 7], ['w', 'k', 8]), txn('b', 3, 4, ['r', 'k', 8])];
  expect(verdict(seven, 'strict-serializable', 7)).toBe('valid');
  expect(verdict(seven, 'strict-serializable', 6)).toBe('invalid');
  expect(verdict(seven, 'strict-serializable')).toBe('invalid');
  // 8 is written twice: searched instead.
  const twice = [...seven, txn('b', 5, 6, ['w', 'k', 8])];
  expect(verdict(twice, 'serializable', 7)).toBe('valid');
  expect(verdict(twice, 'serializable')).toBe('invalid');
  const list = [txn('a', 1, 2, ['append', 'k', 2]), txn('b', 3, 4, ['r', 'k', [1, 2]])];
  expect(checkListAppend(list, { initial: [1] }).verdict).toBe('valid');
  expect(checkListAppend(list).verdict).toBe('invalid');
  expect(checkListAppend([txn('b', 3, 4, ['r', 'k', []])], { initial: [1] }).verdict).toBe(
    'invalid',
  );
});

test('read committed lets registers change between reads, and shows nothing uncommitted', () => {
  const writes = txn('a', 1, 2, ['w', 'x', 1], ['w', 'y', 1], ['w', 'x', 2]);
  const reads = (...ops: MicroOperation[]): string =>
    verdict([writes, txn('b', 1, 3, ...ops)], 'read-committed');
  expect(reads(['r', 'x', 2], ['r', 'y', null])).toBe('valid');
  expect(reads(['r', 'x', null], ['r', 'x', 2])).toBe('valid');
  expect(reads(['r', 'x', 1])).toBe('invalid');
  expect(reads(['r', 'x', 2], ['r', 'x', 1])).toBe('invalid');
  expect(reads(['r', 'z', 3], ['w', 'z', 3])).toBe('invalid');
  expect(reads(['r', 'x', 9])).toBe('invalid');
  expect(verdict([failed(writes), txn('b', 3, 4, ['r', 'y', 1])], 'read-committed')).toBe(
    'invalid',
  );
  // Each read what the other wrote: they cannot both have committed first (G1c).
  const circle = [
    txn('a', 1, 4, ['w', 'x', 1], ['r', 'y', 2]),
    txn('b', 1, 4, ['w', 'y', 2], ['r', 'x', 1]),
  ];
  expect(verdict(circle, 'read-committed')).toBe('invalid');
  expect(verdict(circle, 'read-uncommitted')).toBe('valid');
});

test('a transaction does not read what it appends only later', () => {
  const early = [txn('a', 1, 2, ['r', 'k', [5]], ['append', 'k', 5])];
  const { verdict: answer, anomalies } = checkListAppend(early, { level: 'read-committed' });
  expect([answer, anomalies]).toEqual(['invalid', ['future-read']]);
  const between = [
    txn('a', 1, 2, ['append', 'k', 5], ['r', 'k', [5, 6]], ['append', 'k', 6], ['r', 'k', [5, 6]]),
  ];
  expect(checkListAppend(between, { level: 'read-committed' }).verdict).toBe('invalid');
});

test('a second read of a list is checked like the first', () => {
  const dirty = [
    failed(txn('a', 1, 2, ['append', 'k', 5])),
    txn('b', 3, 4, ['r', 'k', []], ['r', 'k', [5]]),
  ];
  const { anomalies } = checkListAppend(dirty, { level: 'read-committed' });
  expect(anomalies).toEqual(['G1a']);
});

test('what was read too early is shown with its writer', () => {
  for (const [f, value] of [
    ['append', [7]],
    ['w', 7],
  ] as const) {
    const early = [txn('b', 1, 2, ['r', 'k', value]), txn('a', 3, 4, [f, 'k', 7])];
    const { counterexample } = check(early, f === 'w' ? 'rw-register' : 'list-append');
    expect(counterexample?.history).toEqual(early);
    expect(counterexample?.because.join('\n')).toContain(
      `b's {read k → ${f === 'w' ? 7 : '[7]'}} comes before a's {`,
    );
    expect(counterexample?.because.join('\n')).not.toContain('no one');
  }
});

test('snapshot isolation is broken by what it forbids, not by a write skew', () => {
  const conflict = [
    txn('a', 1, 4, ['r', 'x', []], ['append', 'x', 1], ['append', 'y', 1]),
    txn('b', 2, 3, ['r', 'y', []], ['append', 'x', 2]),
  ];
  const { anomalies, counterexample } = checkListAppend(conflict, { level: 'snapshot-isolation' });
  expect(anomalies).toEqual(['G-single']);
  expect(counterexample?.because.join(' ')).not.toContain('G2');
  // The skew that serializable forbids is no anomaly of the weaker level.
  const skew = [
    txn('a', 1, 4, ['r', 'x', []], ['append', 'y', 1]),
    txn('b', 2, 3, ['r', 'y', []], ['append', 'x', 2]),
  ];
  expect(checkListAppend(skew, { level: 'snapshot-isolation' }).anomalies).toEqual([]);
  expect(checkListAppend(skew, { level: 'serializable' }).anomalies).toEqual(['G2-item']);
});
