/** The names of anomalies, against their plain definitions. */
import { expect, test } from 'vitest';
import { anomalyOf, anomalyOfSet, checkAndName } from '../../invariants/history/index.ts';
import { counter, map, queue, questionOf, register, set } from '../../invariants/history/index.ts';
import type { Anomaly, Model, Question } from '../../invariants/history/index.ts';
import { registerAnomalies } from '../../invariants/history/names/registers.ts';
import type { History, Operation } from '../../sim/history/index.ts';
import { slow } from '../helpers/slow.ts';
import { randomFrom, randomHistory } from './random.ts';

type Step = readonly [input: object, result?: unknown];

/** One after another, each by its own client. */
function historyOf(steps: readonly Step[], from = 0): History {
  return steps.map(([input, output = null], index): Operation => {
    const invokedAt = from + 2 * index;
    const call = { client: `c${from + index}`, input, invokedAt, completedAt: invokedAt + 1 };
    if (output === 'info') return { ...call, outcome: 'info', completedAt: null };
    return output === 'fail' ? { ...call, outcome: 'fail' } : { ...call, outcome: 'ok', output };
  });
}

const read = (value: unknown): Step => [{ type: 'read' }, value];
const write = (value: number, end?: string): Step => [{ type: 'write', value }, end];
const cas = (from: number, to: number, swapped = true): Step => [
  { type: 'cas', from, to },
  { swapped },
];
const add = (value: number, end?: string): Step => [{ type: 'add', value, by: value }, end];
const txn = (...ops: unknown[]): Step => [{ type: 'txn', ops }, ops];
const dequeue: Step = [{ type: 'dequeue' }, 1];

test.each<[string, Question['model'], Step[], string?]>([
  ['stale read', register(), [write(1), read(null), read(1)]],
  ['stale read', register(), [write(1), cas(1, 2, false)]],
  ['lost write', register(), [write(1), read(null), read(null)]],
  ['lost update', register(), [write(1), cas(1, 2), cas(1, 3)]],
  ['applied twice', register(), [write(1, 'info'), read(1), write(2), read(1)]],
  ['stale read', register(), [write(1, 'info'), read(1), write(2), read(1), read(2)]],
  ['dirty read', register(), [write(1, 'info'), read(1), read(null)]],
  ['dirty read', register(), [write(1, 'fail'), read(1)]],
  ['invented value', register(), [write(1), read(2)], 'sequential'],
  ['future read', register(), [read(1), write(1)]],
  ['stale read', set(), [add(1), read([]), read([1])]],
  ['lost write', set(), [add(1), add(2), read([2])]],
  ['dirty read', set(), [add(1, 'info'), read([1]), read([])], 'eventual'],
  ['stale read', counter(), [add(1), add(2), read(1)]],
  ['sum too high', counter(), [add(1), read(2)]],
  ['no valid order', counter(), [add(2), add(2), read(3)]],
  ['duplicate delivery', queue(), [[{ type: 'enqueue', value: 1 }], dequeue, dequeue]],
  ['stale read', 'rw-register', [txn(['w', 'x', 1]), txn(['w', 'x', 2]), txn(['r', 'x', 1])]],
  ['applied twice', 'list-append', [txn(['append', 'x', 1]), txn(['r', 'x', [1, 1]])]],
  ['stale read', 'list-append', [txn(['append', 'x', 1]), txn(['r', 'x', []])]],
  [
    'write skew',
    'list-append',
    [txn(['r', 'x', []], ['append', 'y', 1]), txn(['r', 'y', []], ['append', 'x', 1])],
    'serializable',
  ],
])('%s (case %#)', (name, model, steps, consistency) => {
  const request = { consistency: consistency ?? 'linearizable' };
  const { counterexample } = checkAndName(historyOf(steps), model, request);
  expect(counterexample?.name).toBe(name);
  expect(counterexample?.because[0]?.toLowerCase()).toMatch(new RegExp(`^${name}: .*c\\d`));
});

const at = (key: string, [input, output]: Step): Step => [{ ...input, key }, output];

test.each<[string, Question['model'], Step[]]>([
  ['a read', map(), [at('y', write(7)), at('x', read(7))]],
  ['a swap', map(), [at('y', write(7)), at('x', cas(7, 8))]],
  ['a transaction', 'rw-register', [txn(['w', 'y', 7]), txn(['r', 'x', 7])]],
  ['a list', 'list-append', [txn(['append', 'y', 7]), txn(['r', 'x', [7]])]],
])('%s that sees the value of another key names that key', (_, model, steps) => {
  const history = historyOf(steps);
  const question = questionOf(history, model);
  const said = expect.stringMatching(/^Invented value: .* But c0 wrote 7 to another key, y\.$/);
  const anomaly = anomalyOf(question.judge(history), question);
  expect(anomaly).toMatchObject({ message: said, positions: [0, 1] });
  expect(checkAndName(history, model, {}).counterexample?.because[0]).toEqual(said);
});

test.each<[string, Step[]]>([
  ['failed', [at('y', write(7, 'fail')), at('x', read(7))]],
  ['came later', [at('x', read(7)), at('y', write(7))]],
])('a write to another key explains nothing if it %s', (_, steps) => {
  const question = questionOf(historyOf(steps), map());
  const { message } = anomalyOf(question.judge(question.history), question);
  expect(message).toMatch(/no one wrote that value there\.$/);
});

const namesIn = (one: Anomaly) => new Set([one, ...(one.others?.() ?? [])].map(({ key }) => key));

test('one anomaly hides no other', () => {
  const history = historyOf([write(1), read(null), read(1), read(7), write(2), read(1)]);
  const question = { ...questionOf(history, register()), finalReads: 10 };
  expect(namesIn(anomalyOf(question.judge(history), question))).toEqual(
    new Set(['stale read', 'invented value', 'lost write']),
  );
  const ofSet = anomalyOfSet(historyOf([add(1), add(2), read([7])]), 'n1', new Set([1]));
  expect(namesIn(ofSet as Anomaly)).toEqual(
    new Set(['invented value', 'divergence', 'lost write']),
  );
});

test('a value that is written again does not prove that its first write was kept', () => {
  const question = questionOf(historyOf([write(1), read(null), write(1), read(1)]), register());
  const anomaly = anomalyOf(question.judge(question.history), question);
  expect(anomaly).toMatchObject({ key: 'stale read', mayBe: ['lost write'] });
});

const FINAL_AT = 1000;
const OPERATIONS = 7;

function randomRegister(seed: number): History {
  const anyValue = (random: (bound: number) => number) => random(OPERATIONS) || null;
  const load = randomHistory<unknown>(seed, {
    clients: 3,
    operations: OPERATIONS,
    crashOneIn: 5,
    initial: null,
    input: (random, count) => (random(2) === 0 ? read(null) : write(count + 1))[0],
    apply: (state, { value }: { value?: number }) =>
      value === undefined ? { state, output: state } : { state: value, output: null },
    perturb: (random, { type }: { type: string }) => (type === 'read' ? anyValue(random) : null),
    perturbOneIn: 4,
  });
  const random = randomFrom(seed);
  const final = anyValue(random);
  const second = random(3) === 0 ? anyValue(random) : final;
  return [...load, ...historyOf([read(final), read(second)], FINAL_AT)];
}

/** The definitions of docs/histories.md, for unique values. */
function namesThatFit(history: History, wrong: Operation): string[] {
  const written = ({ input }: Operation) => (input as { value?: unknown }).value;
  const valueOf = (one: Operation) => written(one) ?? one.output;
  const precedes = (a: Operation, b: Operation) => (a.completedAt ?? Infinity) < b.invokedAt;
  const showing = (value: unknown) =>
    history.filter((one) => one.outcome === 'ok' && valueOf(one) === value);
  const isOlder = (value: unknown, newer: Operation) =>
    value !== written(newer) &&
    (value === null ||
      showing(value).some((a) => [newer, ...showing(written(newer))].some((b) => precedes(a, b))));
  const writes = history.filter((one) => written(one) !== undefined);
  const own = writes.find((one) => written(one) === wrong.output);
  const missed = writes.filter(
    (one) => isOlder(wrong.output, one) && showing(written(one)).some((a) => precedes(a, wrong)),
  );
  const finals = history.filter(({ invokedAt }) => invokedAt >= FINAL_AT);
  const isGone = (one: Operation) => finals.every(({ output }) => isOlder(output, one));
  const vanishes = (one: Operation) =>
    !showing(written(one)).some((later) => precedes(wrong, later));
  const definitions = {
    'invented value': own === undefined && wrong.output !== null,
    'future read': own !== undefined && precedes(wrong, own),
    'dirty read':
      own?.outcome === 'fail' || missed.some((one) => one.outcome === 'info' && vanishes(one)),
    'stale read': missed.length > 0,
    'lost write': missed.some((one) => one.outcome === 'ok' && isGone(one)),
    'applied twice':
      own !== undefined && missed.some((one) => !precedes(own, one) && vanishes(one)),
  };
  return Object.entries(definitions).flatMap(([name, fits]) => (fits ? name : []));
}

slow('seeds 1 to 4,000: a register has names exactly if it is invalid, and each fits', () => {
  const model = register() as Model;
  const seen = new Set<string>();
  for (let seed = 1; seed <= 4000; seed++) {
    const history = randomRegister(seed);
    const question = questionOf(history, model, { counterexample: false });
    const found = registerAnomalies({ ...question, finalReads: FINAL_AT }, model);
    expect(found.size > 0, `seed ${seed}`).toBe(question.judge(history).verdict === 'invalid');
    for (const [position, { key }] of found) {
      expect(namesThatFit(history, history[position] as Operation), `seed ${seed}`).toContain(key);
      seen.add(key);
    }
  }
  expect(seen.size).toBe(6);
});

slow('the facts list the operations in conflict (seeds 1 to 1,000)', () => {
  let named = 0;
  for (let seed = 1; seed <= 1000; seed++) {
    const question = questionOf(randomRegister(seed), register());
    const { positions, conflict = [] } = anomalyOf(question.judge(question.history), question);
    expect(positions).toEqual(expect.arrayContaining([...conflict]));
    if (conflict.length > 0) named++;
  }
  expect(named).toBeGreaterThan(100);
});
