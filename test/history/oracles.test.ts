/** A small sample of each comparison with brute force, and histories too long for brute force. */
import { describe, expect, test } from 'vitest';
import { check, questionOf } from '../../invariants/history/check.ts';
import { beamSearch } from '../../invariants/history/linearizable/beam.ts';
import { foreseenOf } from '../../invariants/history/linearizable/judge.ts';
import { registerAnomalies } from '../../invariants/history/names/registers.ts';
import { timelineOf } from '../../invariants/history/timeline.ts';
import { Memo } from '../../invariants/history/linearizable/memo.ts';
import { models, type Model } from '../../invariants/history/index.ts';
import type { History } from '../../sim/history/index.ts';
import { property, range } from '../models/property.ts';
import {
  bankBody,
  countingBody,
  growingSetBody,
  setBody,
  uniqueQueueBody,
  type Body,
} from './bodies.ts';
import { differentials } from './differential.ts';
import { isLinearizable } from './oracles/linearizable.ts';
import { randomHistory, type HistoryShape } from './random.ts';
import { kinds } from './shapes.ts';

const NEVER = 2 ** 30;

test.each(Object.entries(differentials))(
  '%s agrees with brute force (seeds 251 to 310)',
  (_, run) => {
    expect(range(251, 310).map((seed) => run(seed))).toContain(true);
  },
);

/** Moves a history to a later time, as if the run had begun long before its first operation. */
function later(history: History, byUs: number): History {
  return history.map((operation) => ({
    ...operation,
    invokedAt: operation.invokedAt + byUs,
    completedAt: operation.completedAt === null ? null : operation.completedAt + byUs,
  }));
}

/** The random objects refuse an overdraft in silence, and ignore the owner of a lock. */
const withoutOwner = (shape: HistoryShape<never>): HistoryShape<never> => ({
  ...shape,
  input: (random) => ({ type: random(2) === 0 ? 'acquire' : 'release' }),
});
const corrections: Readonly<Record<string, typeof withoutOwner>> = {
  'bank of unknown wealth': (shape) => ({ ...shape, initial: { a: 99, b: 99, c: 99 } as never }),
  mutex: withoutOwner,
  'fenced-lock': withoutOwner,
};

describe.each(Object.entries(kinds).filter(([name]) => name !== 'unique ids'))(
  '%s',
  (name, kind) => {
    const { model, whole } = kind;
    function long(seed: number, perturbOneIn: number): History {
      const shape = corrections[name]?.(kind.shape(seed)) ?? kind.shape(seed);
      return later(
        randomHistory(seed, { ...shape, operations: 30, crashOneIn: 20, perturbOneIn }),
        2 ** 32,
      );
    }

    // The oracles step through the same models, so only a real object can show a wrong model.
    test('30 operations on a real object are linearizable and sequential (seeds 1 to 6)', () => {
      const sequential = { consistency: 'sequential', configurations: 500 };
      for (const history of range(1, 6).map((seed) => long(seed, NEVER))) {
        expect(check(history, model).verdict).toBe('valid');
        expect(check(history, model, sequential).verdict).not.toBe('invalid');
      }
    });

    // To minimize a queue's history with repeated elements takes seconds at this length.
    if (name === 'queue') return;

    test('brute force confirms the counterexample among 30 operations (seeds 1 to 4)', () => {
      const found = range(1, 4).flatMap(
        (seed) => check(long(seed, 8), model, { configurations: 2000 }).counterexample ?? [],
      );
      const small = found.filter(({ core }) => core.length <= 6);
      expect(small.length).toBeGreaterThan(0);
      expect(small.filter(({ core }) => isLinearizable(core, whole))).toEqual([]);
    });
  },
);

test.each<[string, Body, unknown]>([
  ['counter', countingBody(2), 5],
  ['counter', countingBody(-1), -3],
  ['set', growingSetBody, [3, 1]],
  ['set', setBody, [1]],
  ['queue', uniqueQueueBody, [9, 8]],
  ['unordered-queue', uniqueQueueBody, [9, 8]],
])('a %s that does not begin empty agrees with brute force (case %#)', (name, body, initial) => {
  const model = models[name]?.(initial as never) as Model;
  const shape = { ...body, initial: initial as never, clients: 3, operations: 6, crashOneIn: 5 };
  const verdicts = range(1, 120).map((seed) => {
    expect(check(randomHistory(seed, { ...shape, perturbOneIn: NEVER }), model).verdict).toBe(
      'valid',
    );
    const history = randomHistory(seed, { ...shape, perturbOneIn: 3 });
    const { verdict } = check(history, model);
    expect(verdict, `seed ${seed}`).toBe(isLinearizable(history, model) ? 'valid' : 'invalid');
    return verdict;
  });
  expect(new Set(verdicts).size).toBe(2);
});

test('the beam finds an order of 25 clients at one bank (seed 1)', () => {
  const history = randomHistory(1, {
    ...bankBody,
    clients: 25,
    operations: 250,
    crashOneIn: NEVER,
    perturbOneIn: NEVER,
  });
  const timeline = timelineOf(history);
  const beam = beamSearch(
    foreseenOf(history, timeline, [...timeline.order]),
    models['bank']?.() as Model,
  );
  let next = beam.next();
  for (let tries = 0; next.done !== true && tries < 20_000; tries++) next = beam.next();
  expect(next).toEqual({ done: true, value: true });
});

test('only an invalid register has a read with a named anomaly (seeds 1 to 500)', () => {
  const model = models['register']?.() as Model;
  for (const seed of range(1, 500)) {
    const history = randomHistory<unknown>(seed, {
      clients: 3,
      operations: 7,
      crashOneIn: 5,
      perturbOneIn: 4,
      initial: null,
      input: (random, count) =>
        random(2) === 0 ? { type: 'read' } : { type: 'write', value: count + 1 },
      apply: (state, { value }: { value?: number }) => ({
        state: value ?? state,
        output: value === undefined ? state : null,
      }),
      perturb: (random, { type }: { type: string }) => (type === 'read' && random(7)) || null,
    });
    const named = registerAnomalies(questionOf(history, model), model);
    // Of two concurrent reads that disagree, neither is wrong by itself.
    const reads = history.filter(
      ({ input, outcome }) => outcome === 'ok' && !('value' in (input as object)),
    );
    const overlap = reads.some((read, i) => read.invokedAt <= (reads[i - 1]?.completedAt ?? -1));
    if (named.size === 0 && overlap) continue;
    expect(named.size === 0, `seed ${seed}`).toBe(isLinearizable(history, model));
  }
});

property(
  'the memo of a search refuses exactly what it has seen or dominates',
  { runs: 12 },
  (trial) => {
    const width = trial.below(3);
    const memo = new Memo(width);
    const seen = new Map<string, number[][]>();
    const wrong = range(1, 1200).filter(() => {
      const key = range(0, trial.below(4)).map(() => trial.between(-2, 3));
      const counts = range(1, width).map(() => trial.below(4));
      const others = seen.get(key.join()) ?? [];
      const isNew = !others.some((other) => other.every((count, i) => count <= (counts[i] ?? 0)));
      seen.set(key.join(), [...others, counts]);
      // What follows the key in its buffer does not count.
      const buffer = Int32Array.of(...key, trial.below(9));
      return memo.add(buffer, key.length, Int32Array.from(counts)) !== isNew;
    });
    expect(wrong).toEqual([]);
  },
);

test('the memo tells apart keys whose hashes are equal', () => {
  // The hash mixes in one number after the other, so the second can undo a change of the first.
  const afterFirst = (first: number): number => {
    const product = Math.imul(2 ^ first, 0x9e3779b1);
    return product ^ (product >>> 15);
  };
  const memo = new Memo(0);
  const add = (first: number) =>
    memo.add(Int32Array.of(first, afterFirst(first)), 2, new Int32Array());
  expect([1, 2, 3, 2, 1].map(add)).toEqual([true, true, true, false, false]);
});
