/** A counterexample is the first wrong answer, with the few operations that prove it. */
import { expect, test } from 'vitest';
import { anomalyOf, check, checkAndName, checkAsRead } from '../../invariants/history/index.ts';
import { findingOfAnomaly, map, questionOf, queue, set } from '../../invariants/history/index.ts';
import type { Counterexample, Model } from '../../invariants/history/index.ts';
import { clientText } from '../../invariants/history/explain.ts';
import { asInfo } from '../../invariants/history/minimize.ts';
import { show } from '../../invariants/history/model.ts';
import { accepts, continuesAfter } from '../../sim/engine/known.ts';
import type { ReadHistory } from '../../sim/history/formats/index.ts';
import type { History, Operation } from '../../sim/history/index.ts';
import { slow } from '../helpers/slow.ts';
import { planted, plantedKinds } from './planted.ts';

const verdictOf = (history: History, model: Model) =>
  check(history, model, { counterexample: false }).verdict;

const inConflict = ({ conflict }: Counterexample, history: History) =>
  conflict.map((position) => history[position] as Operation);

function expectProof(found: Counterexample, history: History, model: Model, seed: number) {
  const said = `seed ${seed}: ${found.because.join(' ')}`;
  const blamed = inConflict(found, history);
  expect(new Set(blamed.map(({ outcome }) => outcome)), said).toEqual(new Set(['ok']));
  const end = Math.max(...blamed.map(({ completedAt }) => completedAt ?? 0));
  const before = history
    .filter(({ invokedAt }) => invokedAt < end)
    .map((one) => (one.outcome === 'ok' && (one.completedAt ?? 0) >= end ? asInfo(one) : one));
  expect(verdictOf(before, model), said).toBe('valid');
  expect(verdictOf(found.history, model), said).toBe('invalid');
  const listed = found.history.map(({ client }) => clientText(client));
  expect(listed, said).toEqual(expect.arrayContaining(said.match(/\bc\d+\b/g) ?? []));
  for (const [place, operation] of found.minimal ? found.core.entries() : []) {
    if (operation.outcome !== 'ok') continue;
    expect(verdictOf(found.core.with(place, asInfo(operation)), model), said).toBe('valid');
  }
}

/** With a client for each operation, a sentence names an operation by its client. */
function counterexamples(name: string, clients: number, seeds: number): Counterexample[] {
  const kind = plantedKinds[name];
  if (kind === undefined) throw new Error(name);
  return Array.from({ length: seeds }, (_, index) => {
    const size = { clients, operations: 400, crashOneIn: 1e6 };
    const history = (planted(kind, index + 1, size) ?? []).map((one, position) => ({
      ...one,
      client: `c${position}`,
    }));
    const found = checkAndName(history, kind.model, {}).counterexample as Counterexample;
    expectProof(found, history, kind.model, index + 1);
    return found;
  });
}

slow.each([
  ['cas-register', 1, 30],
  ['cas-register', 3, 30],
  ['map', 5, 15],
  ['set', 5, 10],
  ['mutex', 1, 10],
  ['fenced-lock', 1, 10],
])('%s, %i clients, seeds 1 to %i: one wrong answer takes at most six operations', (...asked) => {
  const sizes = counterexamples(...asked).map(({ history }) => history.length);
  expect(Math.max(...sizes)).toBeLessThanOrEqual(6);
});

type Step = readonly [input: object, result?: unknown];

function historyOf(steps: readonly Step[]): History {
  return steps.map(([input, output = null], index): Operation => {
    const call = { client: `c${index}`, input, invokedAt: 2 * index, completedAt: 2 * index + 1 };
    return output === 'fail' ? { ...call, outcome: 'fail' } : { ...call, outcome: 'ok', output };
  });
}

const write = (key: string, value: unknown, end?: string): Step => [
  { type: 'write', key, value },
  end,
];
const read = (key: string, value: unknown): Step => [{ type: 'read', key }, value];
const enqueue = (value: number): Step => [{ type: 'enqueue', value }];
const dequeue = (value: number): Step => [{ type: 'dequeue' }, value];
const txn = (step: unknown[], end?: string): Step => [{ type: 'txn', ops: [step] }, end ?? [step]];

const twoKeys = [write('x', 1), write('y', 1), read('y', null), read('x', 7)];

test.each<[string, Model | 'list-append', Step[], conflict: number[], listed?: number[]]>([
  ['the key with the first wrong answer', map(), twoKeys, [1, 2]],
  [
    'the first wrong dequeue',
    queue(),
    [enqueue(1), enqueue(2), dequeue(2), dequeue(9)],
    [0, 2],
    [0, 1, 2],
  ],
  [
    'no failed write',
    map(),
    [write('x', 1), write('x', 3, 'fail'), write('x', 2), write('x', 1), read('x', 2)],
    [2, 3, 4],
  ],
  ['the reader of a failed write', map(), [write('x', 1, 'fail'), read('x', 1)], [1], [0, 1]],
  [
    'the reader of a failed transaction',
    'list-append',
    [txn(['append', 'x', 1], 'fail'), txn(['r', 'x', [1]])],
    [1],
    [0, 1],
  ],
  ['a read, beside the write to another key', map(), [write('y', 7), read('x', 7)], [1], [0, 1]],
])('it blames %s', (_, model, steps, conflict, positions = conflict) => {
  const { counterexample } = checkAndName(historyOf(steps), model, {});
  expect(counterexample).toMatchObject({ conflict, positions });
});

test('of keys that are checked separately, the one with the first wrong answer is shown', () => {
  const keyed = { history: historyOf(twoKeys), isKeyed: true } as ReadHistory;
  const { counterexample } = checkAsRead(keyed, true, (part) => check(part, map()));
  expect(counterexample?.conflict).toEqual([1, 2]);
});

test('whenever time runs out, a needless operation is not called minimal', () => {
  const rounds = [1, 2, 3].flatMap((value) => [write('x', value), read('x', value)]);
  const history = historyOf([...rounds, read('x', 7)]);
  const results = Array.from({ length: 40 }, (_, polls) => {
    const request = { consistency: 'sequential', mayContinue: () => polls-- > 0 };
    return check(history, map(), request).counterexample ?? [];
  }).flat();
  const claims = results.map(({ conflict, minimal }) => `${conflict.length > 1} ${minimal}`);
  expect(claims).toContain('true false');
  expect(claims).toContain('false true');
  expect(claims).not.toContain('true true');
});

test('`no valid order` does not accept a stale read that comes before it', () => {
  const of = (type: string, value: number, output?: boolean): Step => [{ type, value }, output];
  const stale = [of('add', 2), of('add', 1), of('remove', 1), of('contains', 1, true)];
  const question = questionOf(
    historyOf([...stale, of('remove', 3), of('contains', 3, true)]),
    set(),
  );
  const anomaly = anomalyOf(question.judge(question.history), question);
  const display = { history: question.history, textOf: () => '', withOthers: true };
  const first = findingOfAnomaly(anomaly, display);
  const entry = { invariant: 'a', key: 'no valid order' };
  expect(first.others?.map((one) => [one.key, accepts(entry, 'a', one)])).toEqual([
    ['stale read', false],
    ['no valid order', true],
  ]);
});

test.each([
  ['read 4', false],
  ['read "4"', true],
])('does the message %s in `known` match a read of the text 4? %s', (message, isAccepted) => {
  const history = historyOf([[{ type: 'read', key: 'x' }, '4']]);
  const question = questionOf(history, map());
  const anomaly = anomalyOf(question.judge(history), question);
  const finding = findingOfAnomaly(anomaly, { history, textOf: () => '', withOthers: false });
  expect(accepts({ invariant: 'a', message }, 'a', finding), finding.message).toBe(isAccepted);
  expect(continuesAfter({ invariant: 'a', message }, finding)).toBe(true);
});

test('a model with costly steps spends them on a minimal counterexample', () => {
  const adds = Array.from({ length: 8 }, (_, index): Step => [{ by: index + 1 }]);
  let left = 1000;
  const model: Model<number, { by?: number }, number | null> = {
    name: 'sum',
    initial: 0,
    hasCostlySteps: true,
    step(sum, { by = 0 }, output) {
      left--;
      return by > 0 || output === undefined || output === sum ? sum + by : null;
    },
  };
  const request = { mayContinue: () => left > 0 };
  const { counterexample } = check(historyOf([...adds, [{}, 0]]), model as Model, request);
  expect(counterexample).toMatchObject({ minimal: true, conflict: { length: 2 } });
});

test('a text is quoted if it reads as a number or a constant', () => {
  const quoted = ['4', '-1.5', '1e3', '0x1f', 'true', 'null', 'nil', 'NaN', 'nothing'];
  expect(quoted.map(show)).toEqual(quoted.map((text) => `"${text}"`));
  expect(['a4', '4a', 'c1/0', 4, null].map(show)).toEqual(['a4', '4a', 'c1/0', '4', 'null']);
  const [said] = check(historyOf([[{ type: 'read' }, ['4']]]), set()).counterexample?.because ?? [];
  expect(said).toContain('holds "4", which no one added');
});
