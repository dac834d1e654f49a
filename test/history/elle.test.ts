/** Elle's names for anomalies and consistency models mean the same here. */
import { expect, test } from 'vitest';
import { casRegister, checkListAppend } from '../../invariants/history/index.ts';
import { check } from '../../invariants/history/check.ts';
import { readHistory } from '../../sim/history/formats/index.ts';

type Ended = readonly [type: string, value: string];

const event = (process: number, type: string, value: string): string =>
  `{:process ${process}, :type ${type}, :f :txn, :value ${value}}\n`;
const asked = (value: string): string => value.replaceAll(/(:r \S+) \[[\d ]*\]/g, '$1 nil');

/** Transactions one after the other, each of a process of its own. */
const inTurn = (...transactions: readonly Ended[]) =>
  readHistory(
    transactions
      .map(([type, value], i) => event(i, ':invoke', asked(value)) + event(i, type, value))
      .join(''),
  ).history;

/** Transactions that all succeed, at the same time. */
const atOnce = (...values: readonly string[]) =>
  readHistory(
    [
      ...values.map((value, i) => event(i, ':invoke', asked(value))),
      ...values.map((value, i) => event(i, ':ok', value)),
    ].join(''),
  ).history;

const anomaliesOf = (...transactions: readonly Ended[]): readonly string[] =>
  checkListAppend(inTurn(...transactions)).anomalies;

test('anomalies without a cycle have the keywords of Elle', () => {
  const both = [
    [':ok', '[[:append :log 4]]'],
    [':ok', '[[:append :log 6]]'],
  ] as const;
  expect(anomaliesOf(...both, [':ok', '[[:r :log [6 4 6]]]'])).toContain('duplicate-elements');
  expect(anomaliesOf(...both, [':ok', '[[:r :log [4 6]]]'], [':ok', '[[:r :log [6]]]'])).toContain(
    'incompatible-order',
  );
  expect(
    anomaliesOf(
      [':fail', '[[:append :log 4]]'],
      [':ok', '[[:append :log 6]]'],
      [':ok', '[[:r :log [4 6]]]'],
    ),
  ).toContain('dirty-update');
});

const levels = [
  'cursor-stability',
  'monotonic-view',
  'monotonic-snapshot-read',
  'consistent-view',
  'forward-consistent-view',
  'update-serializable',
  'snapshot-isolation',
  'repeatable-read',
  'conflict-serializable',
] as const;

/** Which levels a history breaks, by the definitions of Adya's thesis. */
const broken: readonly (readonly [what: string, string[], (typeof levels)[number][]])[] = [
  ['one after the other', ['[[:append :a 1]]', '[[:r :a [1]] [:append :b 2]]'], []],
  [
    'write skew',
    ['[[:r :a []] [:append :b 1]]', '[[:r :b []] [:append :a 2]]'],
    ['update-serializable', 'repeatable-read', 'conflict-serializable'],
  ],
  [
    'a lost update',
    ['[[:r :a []] [:append :a 1]]', '[[:r :a []] [:append :a 2]]'],
    [
      'cursor-stability',
      'consistent-view',
      'forward-consistent-view',
      'update-serializable',
      'snapshot-isolation',
      'repeatable-read',
      'conflict-serializable',
    ],
  ],
  [
    'a read that sees half a transaction, the old half first',
    ['[[:append :a 1] [:append :b 1]]', '[[:r :a []] [:r :b [1]]]'],
    [
      'consistent-view',
      'forward-consistent-view',
      'update-serializable',
      'snapshot-isolation',
      'repeatable-read',
      'conflict-serializable',
    ],
  ],
  [
    'a read that sees half a transaction, the new half first',
    ['[[:append :a 1] [:append :b 1]]', '[[:r :b [1]] [:r :a []]]'],
    levels.filter((level) => level !== 'cursor-stability'),
  ],
  [
    'a long fork, both readers from new to old',
    [
      '[[:append :a 1]]',
      '[[:append :b 1]]',
      '[[:r :a [1]] [:r :b []]]',
      '[[:r :b [1]] [:r :a []]]',
    ],
    ['monotonic-snapshot-read', 'snapshot-isolation', 'repeatable-read', 'conflict-serializable'],
  ],
  [
    'a long fork, one reader from old to new',
    [
      '[[:append :a 1]]',
      '[[:append :b 1]]',
      '[[:r :a [1]] [:r :b []]]',
      '[[:r :a []] [:r :b [1]]]',
    ],
    ['snapshot-isolation', 'repeatable-read', 'conflict-serializable'],
  ],
];

test.each(broken)(
  '%s: the levels that forbid it are broken, and no other',
  (_what, values, expected) => {
    const history = atOnce(...values);
    const verdicts = levels.map((consistency) => check(history, 'list-append', { consistency }));
    expect(levels.filter((_, i) => verdicts[i]?.verdict === 'invalid')).toEqual(expected);
    for (const { verdict, counterexample } of verdicts) {
      if (verdict === 'invalid') expect(counterexample?.because).not.toEqual([]);
    }
  },
);

test('cursor stability of registers forbids lost updates, however the writes are ordered', () => {
  const verdictOf = (...values: readonly string[]) =>
    check(atOnce(...values), 'rw-register', { consistency: 'cursor-stability' }).verdict;
  const update = (seen: string, written: number) => `[[:r :a ${seen}] [:w :a ${written}]]`;
  expect(verdictOf(update('nil', 1), update('nil', 2))).toBe('invalid');
  expect(verdictOf(update('nil', 1), update('1', 2), update('1', 3))).toBe('invalid');
  expect(verdictOf(update('nil', 1), update('1', 2), '[[:w :a 3]]', '[[:r :a 3]]')).toBe('valid');
  expect(verdictOf('[[:r :a nil] [:w :b 1]]', '[[:r :b nil] [:w :a 2]]')).toBe('valid');
  expect(verdictOf('[[:w :a 1] [:r :b 2]]', '[[:w :b 2] [:r :a 1]]')).toBe('invalid');
});

test('strict-serializable means linearizable for single operations', () => {
  const stale = ['invoke :write 4', 'ok :write 4', 'invoke :read nil', 'ok :read 3'].map(
    (line) =>
      `{:process 0, :type :${line.replace(' ', ', :f ').replace(/ (\S+)$/, ', :value $1')}}`,
  );
  const { history } = readHistory(stale.join('\n'));
  for (const consistency of ['strict-serializable', 'PL-SS', 'strong-session-serializable']) {
    expect(check(history, casRegister(3), { consistency }).verdict, consistency).toBe('invalid');
  }
});
