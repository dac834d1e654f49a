/** Queues, sets, counters and banks: their explanations, and large histories. */
import { describe, expect, test } from 'vitest';
import { models, type Model } from '../../invariants/history/index.ts';
import { check } from '../../invariants/history/check.ts';
import type { History, Operation } from '../../sim/history/operation.ts';
import { objectHistory } from '../bench/histories.ts';
import { slow } from '../helpers/slow.ts';

/** One after the other, each by a client of its own. */
const inTurn = (...rows: readonly (readonly [object, unknown])[]): Operation[] =>
  rows.map(([input, output], index) => {
    const invokedAt = 10 * index;
    return {
      client: `c${index}`,
      input,
      output,
      invokedAt,
      completedAt: invokedAt + 5,
      outcome: 'ok',
    };
  });

const modelOf = (name: string): Model => models[name]?.() as Model;

const add = (value: number) => [{ type: 'add', value }, null] as const;
const count = (by: number) => [{ type: 'add', by }, null] as const;
const enqueue = (value: number) => [{ type: 'enqueue', value }, null] as const;
const dequeue = (value: number | null) => [{ type: 'dequeue' }, value] as const;

function reasonOf(name: string, history: History): string {
  const { verdict, counterexample } = check(history, modelOf(name));
  expect(verdict).toBe('invalid');
  expect(counterexample?.minimal).toBe(true);
  return counterexample?.because.join(' ') ?? '';
}

test('a set that lost one of many elements: the add and the read that lacks it', () => {
  const values = Array.from({ length: 300 }, (_, value) => value);
  const history = inTurn(...values.map(add), [{ type: 'read' }, values.toSpliced(17, 1)]);
  const { counterexample } = check(history, modelOf('set'));
  expect(counterexample?.conflict).toEqual([17, 300]);
  expect(reasonOf('set', history)).toContain("c17's add 17 completed before c300's read");
  const whole = inTurn(...values.map(add), [{ type: 'read' }, values]);
  expect(check(whole, modelOf('set')).verdict).toBe('valid');
});

test('a counter says how much had been added, not more', () => {
  const history = inTurn(...[1, 2, 3, 4].map(count), [{ type: 'read' }, 9]);
  const { counterexample } = check(history, modelOf('counter'));
  expect(counterexample?.because).toEqual([
    "c4's read → 9 cannot be less than 10.",
    'The counter began at 0; before the call, 10 had been added in all, and by the time it ' +
      'returned at most 0 subtracted.',
  ]);
  const high = inTurn(...[1, 2, 3, 4].map(count), [{ type: 'read' }, 11]);
  expect(reasonOf('counter', high)).toContain('cannot be more than 10.');
});

test('a queue is FIFO, and returns nothing only when it is empty', () => {
  expect(reasonOf('queue', inTurn(enqueue(1), enqueue(2), dequeue(2)))).toContain('2 overtook 1');
  expect(reasonOf('queue', inTurn(enqueue(1), dequeue(1), dequeue(1)))).toContain('enqueued once');
  expect(reasonOf('queue', inTurn(enqueue(1), dequeue(null)))).toContain(
    "c1's dequeue → null found nothing, though the queue was never empty while it ran",
  );
  expect(reasonOf('queue', inTurn(dequeue(3)))).toContain('no one enqueued');
  const drained = inTurn(enqueue(1), enqueue(2), dequeue(1), dequeue(2), dequeue(null));
  expect(check(drained, modelOf('queue')).verdict).toBe('valid');
});

test('a bank neither makes money nor loses it', () => {
  const accounts = ['a', 'b'];
  const read = { type: 'balances', accounts, opening: 50 };
  const transfer = { type: 'transfer', from: 'a', to: 'b', amount: 20, opening: 50 };
  const history = (b: number): Operation[] =>
    inTurn([transfer, { transferred: true }], [read, { a: 30, b }]);
  expect(check(history(70), modelOf('bank')).verdict).toBe('valid');
  expect(reasonOf('bank', history(65))).toContain('sums to 95');
  const unopened = inTurn([{ type: 'read' }, { a: 5, b: 6 }], [{ type: 'read' }, { a: 6, b: 6 }]);
  expect(reasonOf('accounts', unopened)).toContain('c1\'s read → {"a":6,"b":6} sums to 12.');
});

test('one lost transfer in a bank of 50 clients is detected', () => {
  const history = objectHistory('bank', 1, 50, 2000);
  const held: Record<string, number> = {};
  for (const { input, output } of history) {
    const { type, from, to, amount } = input as Record<'type' | 'from' | 'to', string> & {
      amount: number;
    };
    if (type !== 'transfer' || !(output as { transferred: boolean }).transferred) continue;
    held[from] = (held[from] ?? 100) - amount;
    held[to] = (held[to] ?? 100) + amount;
  }
  const [one = '', other = ''] = Object.keys(held);
  const time = history.length * 100;
  const read = {
    client: 'auditor',
    input: { type: 'balances', accounts: Object.keys(held), opening: 100 },
    output: { ...held, [one]: (held[one] ?? 0) + 3, [other]: (held[other] ?? 0) - 3 },
    invokedAt: time,
    completedAt: time + 1,
    outcome: 'ok',
  } as const;
  const { verdict, counterexample, configurations } = check([...history, read], modelOf('bank'));
  expect([verdict, configurations]).toEqual(['invalid', 0]);
  expect(counterexample?.because.join(' ')).toContain('with the transfers that were made');
});

test('a dequeue without an answer may have taken an element that is missed, but only one', () => {
  const crashed: Operation = {
    client: 'x',
    input: { type: 'dequeue' },
    invokedAt: 1,
    completedAt: null,
    outcome: 'info',
  };
  const rest = inTurn(enqueue(1), enqueue(2), enqueue(3), dequeue(3));
  expect(check([crashed, ...rest], modelOf('queue')).verdict).toBe('invalid');
  expect(check([crashed, crashed, ...rest], modelOf('queue')).verdict).toBe('valid');
});

describe('10,000 operations of 50 clients are checked within the limits', () => {
  slow.each(['queue', 'set', 'counter'])('a %s', (kind) => {
    const history = objectHistory(kind, 1, 50, 10_000);
    const { verdict, configurations } = check(history, modelOf(kind), { counterexample: false });
    expect(verdict).toBe('valid');
    expect(configurations).toBeLessThan(100_000);
  });
});
