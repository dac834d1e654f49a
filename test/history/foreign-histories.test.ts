/** Histories of other tools are read as those tools document them. */
import { expect, test } from 'vitest';
import { cli } from '../cli/harness.ts';
import { type Row, edn, expectVerdicts, inTurn, judge, same } from './check-cases.ts';

const keyed: readonly Row[] = [
  [
    'queues under two keys',
    'valid',
    inTurn(
      same(0, 'enqueue', '[:a 4]'),
      same(0, 'enqueue', '[:b 6]'),
      '1 dequeue [:b nil] => [:b 6]',
    ),
  ],
  [
    'an element that comes out under another key',
    'invalid',
    inTurn(same(0, 'enqueue', '[:a 4]'), '1 dequeue [:b nil] => [:b 4]'),
  ],
  [
    'compare-and-swap under a key',
    'valid',
    inTurn(same(0, 'write', '[5 1]'), same(1, 'cas', '[5 [1 2]]'), '0 read [5 nil] => [5 2]'),
  ],
  [
    'sets under keys, one of which lost an element',
    'invalid',
    inTurn(same(0, 'add', '[1 8]'), same(0, 'add', '[2 9]'), '1 read [2 nil] => [2 #{}]'),
  ],
  [
    'transactions under keys: the list :x of each is another one',
    'valid',
    inTurn(same(0, 'txn', '[1 [[:append :x 8]]]'), '0 txn [2 [[:r :x nil]]] => [2 [[:r :x []]]]'),
  ],
  [
    'keys in some operations only',
    'expected nil before its answer',
    inTurn(same(0, 'write', '[1 8]'), '1 read [1 nil] => [1 8]', '1 read nil => [1 8]'),
  ],
  [
    'a swap to nil, which names no key',
    'invalid',
    inTurn(same(0, 'cas', '[nil 1]'), same(0, 'cas', '[2 nil]')),
  ],
  [
    'elements that are pairs, in one set',
    'valid',
    inTurn(same(0, 'add', '[1 8]'), same(0, 'add', '[2 9]'), '1 read nil => #{[2 9] [1 8]}'),
  ],
];

const queues: readonly Row[] = [
  [
    'a queue that is not declared to be FIFO',
    'valid',
    inTurn(same(0, 'enqueue', '4'), same(0, 'enqueue', '6'), '1 dequeue nil => 6'),
  ],
  [
    'the same as a fifo-queue',
    'invalid',
    inTurn(same(0, 'enqueue', '4'), same(0, 'enqueue', '6'), '1 dequeue nil => 6'),
    '--model=fifo-queue',
  ],
  [
    'an element that comes out twice',
    'invalid',
    inTurn(same(0, 'enqueue', '4'), '1 dequeue nil => 4', '1 dequeue nil => 4'),
  ],
  [
    'a drain that lacks an element',
    'invalid',
    inTurn(same(0, 'enqueue', '4'), same(0, 'enqueue', '6'), '1 drain nil => [4]'),
  ],
  [
    'two drains at once, of which each got a part',
    'valid',
    inTurn(same(0, 'enqueue', '4'), same(0, 'enqueue', '6')) +
      edn('1 invoke drain nil', '2 invoke drain nil', '1 ok drain [6]', '2 ok drain [4]'),
    '--model=queue',
  ],
  [
    'a drain that crashed, and may have taken all',
    'valid',
    inTurn(same(0, 'enqueue', '4'), same(0, 'enqueue', '6')) +
      edn('1 invoke drain nil', '1 info drain nil', '2 invoke drain nil', '2 ok drain []'),
  ],
  [
    'a drain that never ended, and took nothing that came out before',
    'invalid',
    inTurn(same(0, 'enqueue', '4'), '1 dequeue nil => 6') + edn('1 invoke drain nil'),
  ],
];

const values: readonly Row[] = [
  [
    'equal maps that hold sets, printed differently',
    'valid',
    inTurn(same(0, 'write', '{:a #{1 2}, :b 3}'), '1 read nil => {:b 3, :a #{2 1}}'),
  ],
  [
    'a map whose keys share a namespace, printed short and in full',
    'valid',
    inTurn(same(0, 'write', '#:bank{:from 1, :_/to 2}'), '1 read nil => {:bank/from 1, :to 2}'),
  ],
  ['a set is no vector', 'invalid', inTurn(same(0, 'write', '#{1 2}'), '1 read nil => [1 2]')],
  [
    'a character is no string',
    'invalid',
    inTurn(same(0, 'write', String.raw`\a`), '1 read nil => "a"'),
  ],
  [
    'infinity is a number of its own',
    'invalid',
    inTurn(same(0, 'write', '##Inf'), '1 read nil => ##-Inf'),
  ],
  [
    'a counter adds beyond 2^53',
    'valid',
    inTurn(
      same(0, 'add', '9007199254740992'),
      same(0, 'add', '1'),
      '1 read nil => 9007199254740993',
    ),
  ],
  [
    'a whole number of 64 bits is the same with N',
    'valid',
    inTurn(same(0, 'write', '9223372036854775807'), '1 read nil => 9223372036854775807N'),
  ],
  [
    'decimals that differ in the twentieth digit',
    'invalid',
    inTurn(same(0, 'write', '0.12345678901234567891M'), '1 read nil => 0.12345678901234567892M'),
  ],
];

const told: readonly Row[] = [
  ['an element named at the end', 'valid', inTurn('0 add nil => 7', '1 read nil => #{7}')],
  ['a swap that ends with other values', 'expected the value', inTurn('0 cas [1 2] => [1 3]')],
  [
    'a transaction that ends with another append',
    'expected the steps',
    inTurn('0 txn [[:append :x 1]] => [[:append :x 2]]'),
  ],
  [
    'a write whose value is never reported',
    'its value is unknown',
    inTurn('0 write nil => 3') + edn('1 invoke write nil', '1 info write nil'),
  ],
  [
    'a write without a value, when others have none to tell',
    'valid',
    inTurn(same(0, 'write', '3'), '0 write nil => nil', '1 read nil => nil'),
  ],
  [
    'a read of nil, which may tell nothing',
    'unknown',
    inTurn(same(0, 'write', '3'), '1 read nil => nil'),
  ],
  [
    'a read of nil, when nil is said to be the initial value',
    'invalid',
    inTurn(same(0, 'write', '3'), '1 read nil => nil'),
    '--initial=null',
  ],
  [
    'a read that is wrong whatever the nil before it means',
    'invalid',
    inTurn(same(0, 'write', '3'), '1 read nil => nil', '1 read nil => 4'),
  ],
];

const models: readonly Row[] = [
  [
    'transfers between accounts that have not been read before',
    'valid',
    inTurn(same(0, 'transfer', '{:from 1, :to 2, :amount 5}'), '1 read nil => {1 0, 2 5}'),
  ],
  [
    'a transfer of more than there was',
    'invalid',
    inTurn(same(0, 'transfer', '{:from 1, :to 2, :amount 5}'), '1 read nil => {1 -1, 2 6}'),
  ],
  [
    'a read of nil in the transactions of Knossos',
    'valid',
    inTurn(same(0, 'txn', '[[:write :x 2]]'), '0 txn [[:read :x nil]] => [[:read :x nil]]'),
  ],
  [
    'appends and writes in one history',
    'expected a list of [:append key element]',
    inTurn(same(0, 'txn', '[[:append :x 2] [:w :y 3]]')),
  ],
  [
    'a long fork',
    'invalid',
    edn('0 invoke write [[:w 0 1]]', '1 invoke write [[:w 1 1]]') +
      edn('0 ok write [[:w 0 1]]', '1 ok write [[:w 1 1]]') +
      inTurn('2 read [[:r 0 nil] [:r 1 nil]] => [[:r 0 1] [:r 1 nil]]') +
      inTurn('3 read [[:r 0 nil] [:r 1 nil]] => [[:r 0 nil] [:r 1 1]]'),
    '--model=long-fork',
  ],
];

expectVerdicts([...keyed, ...queues, ...values, ...told, ...models]);

const lines = ['4\t:invoke\t:write\t"a b"', '4\t:ok\t:write\t"a b"', '5\t:invoke\t:read\tnil'];

test('history.txt and jepsen.log say the same, whatever other lines they have', async () => {
  const error = ['6\t:invoke\t:write\t7', '6\t:info\t:write\t7\tbroken pipe\n\tat Socket.java:9'];
  const text = [':nemesis\t:info\t:start\tnil', ...lines, ...error, '5\t:ok\t:read\t"a b"', ''];
  expect(await judge(text.join('\n'))).toBe('valid');
  const logged = [...lines, ...error, '5\t:ok\t:read\t"b"'].map(
    (line) => `INFO [2026-01-02 03:04:05,678] jepsen worker 4 - jepsen.util ${line}`,
  );
  const log = ['INFO jepsen.core Running test:\n {:name "x"}', ...logged, 'INFO jepsen.core done'];
  expect(await judge(log.join('\n'))).toBe('invalid');
  const inFile = [...lines, ...error, '5\t:ok\t:read\t"a b"'].map(
    (line) => `2026-01-02 03:04:05,678{GMT}\tINFO\t[jepsen worker 4] jepsen.util: ${line}`,
  );
  expect(await judge(inFile.join('\n'))).toBe('valid');
  expect(await judge(inFile.join('\n').replaceAll('"a b"', '[6 7]'))).toBe('valid');
  expect(await judge(`${lines.join('\n')}\n5\t:okay\t:read\t3\n`)).toContain(
    '-:4: expected PROCESS',
  );
});

test('a JSON array reports the lines of its members', async () => {
  const array = JSON.stringify([{ process: 0, type: 'ivoke', f: 'read' }], null, 2);
  expect(await judge(array)).toContain('-:2: :type ivoke');
});

test('two concurrent drains that lack one of a hundred elements are detected', async () => {
  const elements = Array.from({ length: 100 }, (_, element) => element);
  const drains = (lost: number) => [
    ...[0, 1].map((process) => `${process} invoke drain nil`),
    ...[0, 1].map((process) => {
      const taken = elements.filter((each) => each % 2 === process && each !== lost);
      return `${process} ok drain [${taken.join(' ')}]`;
    }),
  ];
  const queue = inTurn(...elements.map((element) => same(0, 'enqueue', `${element}`)));
  expect(await judge(queue + edn(...drains(-1)))).toBe('valid');
  expect(await judge(queue + edn(...drains(57)))).toBe('invalid');
});

test('only the first problems are reported, however many there are', async () => {
  const said = await judge('{:process 0}\n'.repeat(5000));
  expect(said.split('\n').length).toBeLessThan(110);
  expect(said).toContain('the first 100 problems');
});

test('the counterexample of one key can be checked again', async () => {
  const stale = inTurn(same(0, 'enqueue', '[:a 1]'), '1 dequeue [:a nil] => [:a 2]');
  const { out } = await cli(['check', '-', '--json'], { input: stale });
  const { counterexample } = JSON.parse(out) as {
    counterexample: { because: string[]; operations: object[] };
  };
  expect(counterexample.because.join(' ')).toContain('key :a');
  const input = counterexample.operations.map((each) => `${JSON.stringify(each)}\n`).join('');
  expect(await judge(input)).toBe('invalid');
});
