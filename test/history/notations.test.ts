/** Logs in unusual but legal forms, and the values, operations and models that they stand for. */
import { expect, test } from 'vitest';
import { firstEdn, parseExactly, readHistory } from '../../sim/history/formats/index.ts';
import { edn, inTurn, same } from './check-cases.ts';

test.each<[string, unknown]>([
  ['-0', 0],
  ['+12', 12],
  ['007', 7],
  ['1.', 1],
  ['12.125', 12.125],
  ['-1.50e2', -150],
  ['25E-2', 0.25],
  ['1e+20', 10n ** 20n],
  ['9007199254740991', 2 ** 53 - 1],
  ['-9007199254740993N', -(2n ** 53n) - 1n],
  ['0.10000000000000000000M', 0.1],
  ['-0.10000000000000000001', { '#decimal': '-10000000000000000001e-20' }],
  ['1e999', { '#decimal': '1e999' }],
  ['1x', { '#symbol': '1x' }],
  ['x1', { '#symbol': 'x1' }],
  ['[nil true, false :a/b]', [null, true, false, ':a/b']],
  ['(1 #_ [2 3] ; 4\n5)', [1, 5]],
  [String.raw`"\n\t\r\b\f\"\u00e9\\"`, '\n\t\r\b\f"é\\'],
  [String.raw`[\a \newline \(]`, ['a', 'newline', '('].map((name) => ({ '#char': name }))],
  ['#{3 1 2 1}', { '#set': [1, 2, 3] }],
  ['{[1 2] 3 "a" nil}', { '[1,2]': 3, a: null }],
  ['#inst "2020"', { '#inst': '2020' }],
  ['##-Inf', { '##': '-Inf' }],
  ['#:a{:b 1 :_/c 2 :d/e 3 "f" 4}', { ':a/b': 1, ':c': 2, ':d/e': 3, f: 4 }],
])('the EDN %s has its exact value', (text, value) => {
  expect(firstEdn(`${text} rest`, 1)).toEqual({ values: [value], rest: ' rest' });
});

test.each<[string, unknown]>([
  ['[9007199254740993, "9007199254740993", 1.5]', [2n ** 53n + 1n, '9007199254740993', 1.5]],
  ['{"#exact": 0, "a": -1e20, "b": "\\"1e20"}', { '#exact': 0, a: -(10n ** 20n), b: '"1e20' }],
  ['[1E+2, null]', [100, null]],
])('the JSON %s has its exact value', (text, value) => {
  expect(parseExactly(text)).toEqual(value);
});

test.each([
  ['only the invocation', ':key "x"', ''],
  ['only the completion', '', ':key "x"'],
  ['both', ':key "x"', ':key "x"'],
])('an operation has the key that %s names', (_, invoked, completed) => {
  const text = `{:process 0 :type :invoke :f :put ${invoked} :value "a"}
    {:process 0 :type :ok :f :put ${completed} :value "a"}`;
  expect(readHistory(text).history).toMatchObject([{ input: { key: 'x', value: 'a' } }]);
});

/** Each operation is `client input outcome output from-to`, with JSON that has no quotes. */
test.each<[string, string, string[], string?]>([
  [
    'operations in the order of their invocations, finished or not',
    edn(
      '0 invoke write 1',
      '1 invoke read nil',
      '2 invoke write 2',
      '2 fail write 2',
      '1 ok read 1',
    ),
    [
      '0 {type:write,value:1} info 0-null',
      '1 {type:read} ok 1 1-4',
      '2 {type:write,value:2} fail 2-3',
    ],
  ],
  [
    'completions without invocations, which all overlap',
    edn('0 ok write 1', '1 ok read 1'),
    ['0 {type:write,value:1} ok null 0-2', '1 {type:read} ok 1 1-3'],
  ],
  [
    'an argument that only the completion has, beside a fault',
    edn('0 invoke write nil', '9 info kill nil', '0 ok write 5'),
    ['0 {type:write,value:5} ok null 0-1'],
  ],
  [
    'pairs of key and value',
    inTurn(same(0, 'cas', '[7 [1 2]]'), '0 read [8 nil] => [8 3]'),
    ['0 {type:cas,key:7,from:1,to:2} ok {swapped:true} 0-1', '0 {type:read,key:8} ok 3 2-3'],
  ],
  [
    'values that are pairs',
    inTurn(same(0, 'write', '[7 1]'), '0 cas [1 2] => false'),
    ['0 {type:write,value:[7,1]} ok null 0-1', '0 {type:cas,from:1,to:2} ok {swapped:false} 2-3'],
  ],
  [
    'a lock that refuses',
    inTurn('0 acquire nil => false', '0 acquire nil => 3', '0 release nil => false'),
    [
      '0 {type:acquire} ok false 0-1',
      '0 {type:acquire} ok null 2-3',
      '0 {type:release} ok false 4-5',
    ],
  ],
  ['a fencing token', inTurn('0 acquire nil => 3'), ['0 {type:acquire} ok 3 0-1'], 'fenced-lock'],
  [
    'a set that says what changed',
    inTurn('0 add 1 => false', same(0, 'remove', '1'), '0 read nil => #{2 1}'),
    [
      '0 {type:add,value:1} ok false 0-1',
      '0 {type:remove,value:1} ok null 2-3',
      '0 {type:read} ok [1,2] 4-5',
    ],
  ],
  ['an absent string', inTurn('0 get nil => nil'), ['0 {type:get,key:} ok  0-1']],
  [
    'a drain that runs alone',
    inTurn('0 drain nil => [5]'),
    ['0 {type:dequeue} ok 5 0-1', '0 {type:dequeue} ok null 2-3'],
  ],
  [
    'a drain without an order',
    inTurn('0 drain nil => #{5}'),
    ['0 drain 0 {type:dequeue} ok 5 0-2', '0 drain 1 {type:dequeue} ok null 1-3'],
  ],
  [
    'a drain that fails, and one that never ends',
    edn('0 invoke enqueue 5', '1 invoke drain nil', '1 fail drain nil', '1 invoke drain nil'),
    ['0 {type:enqueue,value:5} info 0-null', '1 drain 0 {type:dequeue} info 1-null'],
  ],
  [
    'transactions with each outcome',
    edn(
      '0 invoke txn [[:r 1 nil]]',
      '0 ok txn [[:r 1 4]]',
      '0 invoke txn [[:w 1 2]]',
      '0 fail txn nil',
      '0 invoke txn [[:w 1 3]]',
    ),
    [
      '0 {type:txn,ops:[[r,1,null]]} ok [[r,1,4]] 0-1',
      '0 {type:txn,ops:[[w,1,2]]} fail 2-3',
      '0 {type:txn,ops:[[w,1,3]]} info 4-null',
    ],
  ],
  [
    "Knossos's read of nil, which says nothing",
    inTurn(same(0, 'txn', '[[:read :x nil] [:write :y 1]]')),
    ['0 {type:txn,ops:[[w,:y,1]]} ok [[w,:y,1]] 0-1'],
  ],
])('a log may have %s', (_, text, operations, model) => {
  const { history, problems } = readHistory(text, undefined, model);
  const lines = history.map(({ client, input, outcome, output, invokedAt, completedAt }) =>
    [client, JSON.stringify(input), outcome, JSON.stringify(output), `${invokedAt}-${completedAt}`]
      .filter(Boolean)
      .join(' ')
      .replaceAll('"', ''),
  );
  expect([problems, lines]).toEqual([[], operations]);
});

test.each<[string | null, string[]]>([
  ['append-string', ['append "a" => "a"']],
  ['unordered-queue', ['enqueue 1 => 1']],
  ['unordered-queue', ['dequeue nil => nil']],
  ['mutex', ['release nil => nil']],
  ['bank', ['transfer {:from 1 :to 2 :amount 3} => nil']],
  ['bank', ['read nil => {1 5}']],
  ['broadcast', ['broadcast 1 => 1']],
  ['unique-ids', ['generate nil => 1']],
  ['set', ['contains 1 => true']],
  ['set', ['add 1 => 1', 'read nil => []']],
  ['set', ['read nil => #{1}']],
  ['counter', ['add 1 => 1', 'read nil => 0']],
  ['cas-register', ['read nil => nil', 'read nil => 1']],
  ['list-append', ['txn [[:r 1 nil]] => [[:r 1 [2]]]']],
  ['rw-register', ['txn [[:r 1 nil]] => [[:r 1 2]]']],
  ['rw-register', ['update [[:w 1 2]] => [[:w 1 2]]']],
  [null, ['add 1 => 1', 'read nil => nil']],
  [null, ['buy 1 => 1']],
])('the model is %s for %j', (model, operations) => {
  expect(readHistory(inTurn(...operations.map((one) => `0 ${one}`))).model).toBe(model);
});
