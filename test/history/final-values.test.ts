/** The checks that count or compare final values, on histories at the edges of their rules. */
import { expect, test } from 'vitest';
import { findMalformedAnswer } from '../../invariants/history/answers.ts';
import { findWrongList } from '../../invariants/history/causal/lists.ts';
import { check } from '../../invariants/history/check.ts';
import { findDisagreement } from '../../invariants/history/eventual/final-reads.ts';
import { checkExactlyOnce } from '../../invariants/history/exactly-once.ts';
import { models, type Model } from '../../invariants/history/index.ts';
import { readFacts } from '../../invariants/history/read-after-fault.ts';
import type { OperationsKind } from '../../invariants/history/requirements.ts';
import type { WorldView } from '../../sim/engine/index.ts';
import { dated, type ClientHistory, type History } from '../../sim/history/index.ts';
import { serviceRates } from '../../sim/history/service.ts';

/** A result of `info` or `fail` is that outcome. Without a client, the step has one of its own. */
type Step = readonly [input: object, result?: unknown, client?: string | undefined];

/** Step i lasts from 100 + 10 i to 105 + 10 i, and has the events 2 i and 2 i + 1. */
function historyOf(steps: readonly Step[]): ClientHistory {
  return steps.map(([input, output = null, client], i) => {
    const call = {
      client: client ?? `c${i + 1}`,
      input,
      invokedAt: 100 + 10 * i,
      invokeEvent: 2 * i,
    };
    if (output === 'info') return { ...call, outcome: 'info', completedAt: null };
    const end = { ...call, completedAt: 105 + 10 * i, completeEvent: 2 * i + 1 };
    return output === 'fail' ? { ...end, outcome: 'fail' } : { ...end, outcome: 'ok', output };
  }) as ClientHistory;
}

const read = (result: unknown, key?: string): Step => [{ type: 'read', key }, result];
const write = (value: unknown, end?: string): Step => [{ type: 'write', value }, end];
const add = (value: number, end?: string, key?: string): Step => [
  { type: 'add', key, value, by: value },
  end,
];
const enqueue = (value: number, end?: string): Step => [{ type: 'enqueue', value }, end];
const dequeue = (result: unknown): Step => [{ type: 'dequeue' }, result];
const balances = (result: object, accounts = ['a', 'b', 'c']): Step => [
  { type: 'balances', accounts, opening: 5 },
  result,
];
const txn = (ops: unknown[][], client?: string, end?: string): Step => [
  { type: 'txn', ops },
  end ?? ops,
  client,
];

/** The last two steps begin at or after quiescence. */
test.each<[string, string, Step[], unknown?]>([
  ['register', 'valid', [write(1), write(2), read(1), read(1)]],
  ['register', 'valid', [write(1), read(9), read(1), read(1)]],
  ['register', 'valid', [write(1), write(2, 'info'), read([1, 2]), read([1, 2])]],
  ['register', 'valid', [write([7]), read([7]), read('fail')]],
  ['register', 'valid', [read(4), read(4)], 4],
  ['register', 'divergence', [write(1), read(1), read(null)]],
  ['register', 'invented value', [write(1), read(2), read(2)]],
  ['register', 'invented value', [write(1), read([1, 2]), read([1, 2])]],
  ['register', 'dirty read', [write(2, 'fail'), read(2), read(2)]],
  ['register', 'unknown', [write(1), read(2), read('fail'), read('info')]],
  ['set', 'valid', [add(1), add(2, 'info'), read([]), read([1])]],
  ['set', 'valid', [add(1), read([7, 1]), read([1, 7])], [7]],
  ['set', 'lost write', [add(1), add(2), read([1, 2]), read([2])]],
  ['set', 'lost write', [add(1), read([1])], [7]],
  ['set', 'dirty read', [add(1, 'info'), read([1]), read([])]],
  ['set', 'dirty read', [add(1, 'fail'), read([1])]],
  ['set', 'invented value', [read([3]), add(1), read([1])]],
  ['set', 'unknown', [add(1), read('fail')]],
  ['queue', 'valid', [enqueue(1), enqueue(2), dequeue(2), dequeue(1), dequeue(1)]],
  ['queue', 'valid', [enqueue(1, 'info'), dequeue(null)]],
  ['queue', 'unknown', [dequeue(null), enqueue(1)]],
  ['queue', 'unknown', [enqueue(1), dequeue('info'), dequeue(null)]],
  ['queue', 'lost write', [enqueue(1), enqueue(2), dequeue('info'), dequeue(null)]],
  ['queue', 'lost write', [dequeue(null)], [7]],
  ['queue', 'invented value', [enqueue(1), dequeue(2)]],
  ['counter', 'valid', [add(1), add(2, 'info'), add(4, 'fail'), read(11), read(13)], 10],
  ['counter', 'valid', [add(1), read(0), read(1), read('fail')]],
  ['counter', 'wrong sum', [add(1), add(2, 'info'), read(2), read(2)]],
  ['counter', 'wrong sum', [add(3), add(-1), read(3), read(3)]],
  ['counter', 'divergence', [add(1), add(2), read(3), read(1)]],
  ['counter', 'lost write', [add(0), add(2), read(0), read(0)]],
  ['counter', 'sum too low', [add(1), add(2), read(1), read(2)]],
  ['counter', 'sum too high', [add(1), add(2, 'fail'), read(1), read(3)]],
  ['counter', 'valid', [add(1, undefined, 'x'), read(0, 'y'), read(1, 'x')]],
  ['counter', 'lost write', [add(1, undefined, 'x'), read(0, 'y'), read(0, 'x')]],
  ['counter', 'unknown', [read(0), add(1), add(1)]],
  ['bank', 'valid', [balances({ a: 1, b: 9, c: 5 }), balances({ a: 1 }, ['a'])]],
  ['bank', 'wrong total', [balances({ a: 1, b: 5, c: 5 })]],
])('an eventual %s is judged "%s" (case %#)', (name, expected, steps, initial) => {
  const model = models[name]?.(initial as never) as Model;
  const quiescentAt = 100 + 10 * (steps.length - 2);
  const { verdict, counterexample } = check(historyOf(steps), model, {
    consistency: 'eventual',
    quiescentAt,
  });
  expect(counterexample?.name ?? verdict).toBe(expected);
});

test.each<[Step[], number[] | string | null]>([
  [[read(1, 'x'), read(2, 'x'), read(2, 'x')], null],
  [[add(1), read(1, 'x'), read(2, 'y'), read('fail', 'x'), read(1, 'x')], null],
  [
    [add(1), read(1, 'x'), read(2, 'x')],
    [1, 2],
  ],
  [[add(1), read(1, 'x'), read(2, 'y')], 'no key was read twice after quiescence'],
  [
    [add(1), balances({ a: 1, b: 2 }), balances({ a: 1, b: 3 })],
    [1, 2],
  ],
  [
    [
      add(1),
      txn([['r', 'x', null]]),
      txn([['r', 'x', []]]),
      txn([
        ['r', 'x', [1]],
        ['append', 'x', 2],
      ]),
    ],
    null,
  ],
  [
    [
      add(1),
      txn([['r', 'x', [1]]]),
      txn([
        ['r', 'y', []],
        ['r', 'x', [1, 2]],
      ]),
    ],
    [1, 2],
  ],
])('reads from the second step on must agree (case %#)', (steps, expected) => {
  const found = findDisagreement(historyOf(steps), 110);
  expect(typeof found === 'object' ? (found?.positions ?? null) : found).toEqual(expected);
});

const appended = (value: number, client?: string, end?: string) =>
  txn([['append', 'x', value]], client, end);
const listed = (list: number[] | null, client?: string) => txn([['r', 'x', list]], client);

test.each<[Step[], number[] | null]>([
  [[appended(1, 'a'), listed([], 'b')], null],
  [
    [appended(1, 'a'), listed(null, 'a')],
    [0, 1],
  ],
  [[listed([], 'a'), appended(1, 'a')], null],
  [[appended(1, 'a', 'info'), listed([], 'a'), listed([1], 'b')], null],
  [
    [appended(1, 'a'), appended(2, 'a'), listed([2], 'b')],
    [0, 2],
  ],
  [
    [
      appended(1, 'a'),
      listed([1], 'b'),
      txn([['append', 'y', 5]], 'b'),
      txn([['r', 'y', [5]]], 'c'),
      listed([], 'c'),
    ],
    [0, 4],
  ],
  [
    [listed([2], 'b'), appended(1, 'a'), appended(2, 'a')],
    [1, 0],
  ],
  [[appended(1, 'a'), listed([1, 1], 'b')], [1]],
  [[appended(1, 'a', 'fail'), listed([1], 'b')], [1]],
])('a list has all appends in the causal past of its read (case %#)', (steps, positions) => {
  const found = findWrongList(historyOf(steps));
  expect(typeof found === 'object' ? (found?.positions ?? null) : found).toEqual(positions);
});

const get = (result: unknown, key = 'x'): Step => [{ type: 'get', key }, result];

test.each<[OperationsKind, Step[], number[] | string]>([
  ['counter', [add(2, 'info', 'x'), add(3, undefined, 'x'), get(5)], 'valid'],
  ['counter', [add(2, undefined, 'x'), add(-2, undefined, 'x'), get(2)], 'valid'],
  [
    'counter',
    [add(2, undefined, 'x'), add(3, undefined, 'y'), get(3), add(9, undefined, 'x')],
    [0, 2],
  ],
  ['counter', [add(2, 'fail', 'x'), get(2)], [0, 1]],
  ['append', [get('c1.1;c1.11;'), get('c1.1;')], 'valid'],
  ['append', [get(''), [{ type: 'append', value: 'a;' }], get('a;b;a;')], [1, 2]],
  ['append', [[{ type: 'put', value: 'a;' }], get('a;a;')], [0, 1]],
  [
    'list-append',
    [
      txn([
        ['r', 'x', [1]],
        ['r', 'y', [1]],
      ]),
    ],
    'valid',
  ],
  ['list-append', [appended(2), appended(1), listed([1, 2, 1])], [1, 2]],
  ['register', [get(1)], 'unknown'],
])('no %s operation takes effect twice (case %#)', (kind, steps, expected) => {
  const { verdict, counterexample } = checkExactlyOnce(historyOf(steps), kind);
  expect(counterexample?.positions ?? verdict).toEqual(expected);
});

const twoSteps = {
  type: 'txn',
  ops: [
    ['r', 'x', null],
    ['append', 'x', 1],
  ],
};
const transfer = { type: 'transfer', from: 'a', to: 'b', amount: 1 };

test.each<[OperationsKind, object, unknown[], unknown[]]>([
  ['append', { type: 'get', key: 'x' }, [null, ''], [0, []]],
  ['counter', { type: 'get', key: 'x' }, [null, 0], ['0', false]],
  ['counter', { type: 'add', key: 'x', by: 1 }, ['OK'], []],
  ['bank', transfer, [{ transferred: false }], [null, true, [], { transferred: 1 }]],
  ['bank', balances({}, ['a', 'b'])[0], [{ a: 0, b: 1 }], [null, { a: 0 }, { a: 0, b: '1' }]],
  [
    'list-append',
    twoSteps,
    [twoSteps.ops, twoSteps.ops.with(0, ['r', 'x', []] as never)],
    [
      null,
      [...twoSteps.ops, []],
      ...[['r', 'y', null], ['w', 'x', null], ['r', 'x', 1], 7].map((first) =>
        twoSteps.ops.with(0, first as never),
      ),
    ],
  ],
])('a %s workload takes only some answers to %j', (kind, input, right, wrong) => {
  const isMalformed = (answer: unknown) =>
    findMalformedAnswer(
      historyOf([
        [input, 'fail'],
        [input, answer],
      ]),
      kind,
    )?.position === 1;
  expect([...right, ...wrong].filter(isMalformed)).toEqual(wrong);
});

test.each<[Step[], number, string | undefined]>([
  [[write(1), read(1)], 2, 'has-read-after-fault'],
  [[read(1), write(1), listed([])], 3, 'has-read-after-fault'],
  [[read(1)], 0, 'has-read-after-fault'],
  [[write(1), read(1)], 3, 'has-read'],
  [[write(1), read(1)], -1, 'has-read'],
  [[read(1), read('fail'), appended(1), [{ type: 'delete' }], add(1), enqueue(1)], 1, 'has-read'],
  [[write(1)], 0, 'has-history'],
  [[read('info')], 0, undefined],
])(
  'only a confirmed read that begins after the last fault tests it (case %#)',
  (steps, event, fact) => {
    expect(readFacts(historyOf(steps), true, { struck: null, event }).at(-1)).toBe(fact);
  },
);

test('a violation is dated by its last reply, if the history up to there shows it', () => {
  const overlapping = { ...historyOf([write(2)])[0], completedAt: 140, completeEvent: 9 };
  const history = [overlapping, ...historyOf([write(1), read(2), write(3)])] as History;
  const finding = { message: 'wrong', facts: [3, 1].map((event) => ({ text: 'a reply', event })) };
  const date = (eventIndex: number, isInvalid: (earlier: History) => boolean) =>
    dated({ ...finding, others: [finding] }, history, { eventIndex } as WorldView, isInvalid);
  const happened = { event: 3, at: 115 };
  const isBeginning = (earlier: History) =>
    earlier.map(({ outcome }) => outcome).join() === 'info,ok,ok';
  expect(date(4, isBeginning)).toEqual({
    ...finding,
    happened,
    others: [{ ...finding, happened }],
  });
  expect(date(3, isBeginning)).toEqual({ ...finding, others: [finding] });
  expect(date(4, () => false)).toEqual({ ...finding, others: [finding] });
});

test.each([
  [
    { firstUs: 125, fromUs: 200, toUs: 240 },
    { before: 2 / 20, during: 0 },
  ],
  [
    { firstUs: 110, fromUs: 115, toUs: 135 },
    { before: 1 / 10, during: 0 },
  ],
  [
    { firstUs: 120, fromUs: 120, toUs: 520 },
    { before: 2 / 120, during: 0 },
  ],
  [
    { firstUs: 0, fromUs: 120, toUs: 140 },
    { before: 0, during: 1 / 10 },
  ],
])('the outage %j has %j confirmations per µs', (outage, { before, during }) => {
  const rates = serviceRates(historyOf([write(1), write(2), write(3, 'fail'), write(4)]), outage);
  expect(rates).toEqual({
    before: expect.closeTo(1e6 * before),
    during: expect.closeTo(1e6 * during),
  });
});
