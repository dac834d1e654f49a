/** Histories as users record them, and the levels that they ask for. */
import { expect, test } from 'vitest';
import { cli } from '../cli/harness.ts';
import { type Row, edn, expectVerdicts, inTurn, same } from './check-cases.ts';

const logged = (logger: string, ...rows: string[]): string =>
  rows.map((row) => `${logger} ${row.replaceAll(' ', '\t')}\n`).join('');
const stale = ['0 :invoke :write 3', '0 :ok :write 3', '1 :invoke :read nil', '1 :ok :read 4'];
const old = 'INFO jepsen.util -';

/** Operations of our own format, one after the other. */
const own = (...operations: object[]): string[] =>
  operations.map((fields, at) =>
    JSON.stringify({
      client: 'c',
      outcome: 'ok',
      invokedAt: 2 * at,
      completedAt: 2 * at + 1,
      ...fields,
    }),
  );
const write = { input: { type: 'write', value: 1 }, output: null };
const id = (output: string): object => ({ input: { type: 'generate' }, output });
const txn = (process: number, steps: string): string => `${process} txn nil => [${steps}]`;
const queued = [same(0, 'enqueue', '6'), same(0, 'enqueue', '4')];
const transfer = same(0, 'transfer', '{:from :a :to :b :amount 2}');
const failedAdd = edn('0 invoke add 5', '0 fail add 5') + inTurn('1 read nil => [5]');

expectVerdicts([
  ['a set before its first add', 'valid', inTurn('0 read nil => #{}')],
  ['a bank before its first transfer', 'valid', inTurn('0 read nil => {0 5, 1 5}')],
  ['a log by jepsen.print', 'invalid', logged('INFO worker 0 - jepsen.print', ...stale)],
  ['a log whose lines begin with a bracket', 'invalid', logged('[12:00] jepsen.util:', ...stale)],
  [
    'an old log with an error',
    'valid',
    logged(
      old,
      '0 :invoke :cas [1,2]',
      '0 :fail :cas [1,2] :down',
      '0 :invoke :read nil',
      '0 :ok :read nil',
    ),
  ],
  ['an old log of another model', 'for the model mutex', logged(old, ...stale), '--model=mutex'],
  ['an answer under another key', 'completes with the key 8', inTurn('0 read [7 nil] => [8 nil]')],
  [
    'keys that are vectors',
    'valid',
    inTurn(same(0, 'write', '[[1 2] 3]'), '0 read [[1 3] nil] => [[1 3] nil]'),
  ],
  ['a get of nothing', 'valid', inTurn('0 get nil => nil', same(0, 'put', '"a"')), '--model=kv'],
  [
    'a drain that answers a set',
    'valid',
    inTurn(...queued, '1 drain nil => #{4 6}'),
    '--model=queue',
  ],
  [
    'an element that comes twice',
    'valid',
    inTurn(...queued, '1 drain nil => [4 6 4]'),
    '--model=total-queue',
  ],
  [
    'an element that never comes',
    'invalid',
    inTurn(...queued, '1 drain nil => [4 4]'),
    '--model=total-queue',
  ],
  ['a queue that was never drained', 'unknown', inTurn(...queued), '--model=total-queue'],
  ['a failed add that is read', 'invalid', failedAdd, '--model=g-set'],
  [
    'a first element that stays',
    'valid',
    inTurn('0 read nil => [9]'),
    '--model=g-set',
    '--initial=#{9}',
  ],
  [
    'a first element that is lost',
    'invalid',
    inTurn('0 read nil => []'),
    '--model=g-set',
    '--initial=[9]',
  ],
  [
    'a counter that began with 5',
    'valid',
    inTurn(same(0, 'add', '2'), '0 read nil => 7'),
    '--model=g-counter',
    '--initial=5',
    '--quiescent-at=2',
  ],
  [
    'first balances of keywords',
    'valid',
    inTurn(transfer, '0 read nil => {:a 3 :b 2}'),
    '--initial={"a":5,"b":0}',
  ],
  [
    'late balances',
    'valid',
    inTurn(transfer, '0 read nil => {:a 5 :b 0}'),
    '--initial={:a 5 :b 0}',
    '--consistency=eventual',
  ],
  [
    'half a transfer',
    'invalid',
    inTurn(transfer, '0 read nil => {:a 3 :b 0}'),
    '--initial={:a 5 :b 0}',
    '--consistency=eventual',
  ],
  [
    'lines out of order',
    'valid',
    own(write, { input: { type: 'read' }, output: 1 })
      .toReversed()
      .join('\n'),
  ],
  ['identifiers in the answers alone', 'valid', own(id('a'), id('b')).join('\n')],
  [
    'a read without its answer',
    'output: expected',
    own(write, { input: { type: 'read' } }).join('\n'),
  ],
  [
    'a swap that answers 1',
    'swapped',
    own({ input: { type: 'cas', from: null, to: 1 }, output: 1 }).join(''),
  ],
  [
    'an answer to other steps',
    'steps of input.ops',
    own({ input: { type: 'txn', ops: [['w', 'x', 1]] }, output: [['w', 'x', 2]] }).join(''),
  ],
]);

for (const [f, one] of [
  ['w', '1'],
  ['append', '[1]'],
]) {
  const both = txn(0, `[:${f} :x 1] [:${f} :y 1]`);
  const histories = {
    'misses a write, then sees its twin': inTurn(both, txn(1, `[:r :y nil] [:r :x ${one}]`)),
    'sees a write, then misses its twin': inTurn(both, txn(1, `[:r :x ${one}] [:r :y nil]`)),
    'misses its own write': inTurn(txn(0, `[:${f} :x 1] [:r :x nil]`)),
    'sees both': inTurn(both, txn(1, `[:r :x ${one}] [:r :y ${one}]`)),
    forks: inTurn(
      txn(0, `[:${f} :x 1]`),
      txn(1, `[:${f} :y 1]`),
      txn(2, `[:r :x ${one}] [:r :y nil]`),
      txn(3, `[:r :y ${one}] [:r :x nil]`),
    ),
  };
  const verdicts = {
    'monotonic-atomic-view': 'valid invalid valid valid valid',
    ':read-atomic': 'invalid invalid invalid valid valid',
    prefix: 'invalid invalid invalid valid unknown',
  };
  expectVerdicts(
    Object.entries(verdicts).flatMap(([level, words]) =>
      Object.entries(histories).map(([what, history], place): Row => [
        `${level} of ${f} where one ${what}`,
        words.split(' ')[place] ?? '',
        history,
        `--consistency=${level}`,
      ]),
    ),
  );
}

test.each([
  ['lost-update', '[:r :x nil] [:w :x 1]', '[:r :x nil] [:w :x 2]'],
  ['G2-item', '[:r :x nil] [:w :y 1]', '[:r :y nil] [:w :x 2]'],
  ['G-single', '[:w :x 1] [:w :y 1]', '[:r :x 1] [:r :y nil]'],
  ['G1c', '[:w :x 1] [:r :y 1]', '[:w :y 1] [:r :x 1]'],
  ['G1b', '[:w :x 1] [:w :x 2]', '[:r :x 1]'],
])('%s is named between transactions over registers', async (name, first, second) => {
  const input = inTurn(txn(0, first), txn(1, second));
  const { out } = await cli(['check', '-', '--json', '--consistency=serializable'], { input });
  expect(JSON.parse(out)).toMatchObject({ anomalies: [name] });
});

test('an add that failed is shown beside the read that found its element', async () => {
  expect((await cli(['check', '-'], { input: failedAdd })).out).toContain('add 5 (failed)');
});
