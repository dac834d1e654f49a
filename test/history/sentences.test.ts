/** The first example of each wording that the counterexamples of random histories have. */
import { test } from 'vitest';
import { checkAndName, type TransactionModel } from '../../invariants/history/check.ts';
import { label } from '../../invariants/history/explain.ts';
import { map, type Model } from '../../invariants/history/index.ts';
import type { History } from '../../sim/history/index.ts';
import { expectGolden } from '../helpers/golden.ts';
import { range } from '../models/property.ts';
import { randomFrom, randomHistory } from './random.ts';
import { kinds, transactionShape, weakShape } from './shapes.ts';

interface Subject {
  readonly model: Model | TransactionModel;
  readonly make: (seed: number) => History;
  readonly levels: readonly string[];
}

const isolation = [
  'strict-serializable',
  'strong-session-snapshot-isolation',
  'snapshot-isolation',
  'read-atomic',
  'cursor-stability',
  'monotonic-view',
  'read-committed',
  'prefix',
];

/** Concurrent transactions whose reads are each plausible, so that only cycles are wrong. */
function tangled(seed: number, f: 'append' | 'w'): History {
  const random = randomFrom(seed);
  const writes = range(1, 3 + random(2)).map(() => ['x', 'y', 'z'].filter(() => random(2) === 0));
  return writes.map((own, number) => {
    const reads = ['x', 'y', 'z']
      .filter(() => random(4) === 0)
      .map((key) => {
        const writers = [...writes.keys()].filter((other) => writes[other]?.includes(key));
        const earlier = writers.filter((other) => other < number || !own.includes(key));
        const seen = earlier.slice(0, random(earlier.length + 1));
        return ['r', key, f === 'w' ? (seen.at(-1) ?? null) : seen];
      });
    const ops = [...reads, ...own.map((key) => [f, key, number])];
    return {
      client: `c${number}`,
      input: { type: 'txn', ops },
      output: ops,
      outcome: 'ok',
      invokedAt: 1,
      completedAt: 2,
    };
  });
}

const subjects: Readonly<Record<string, readonly Subject[]>> = {
  objects: Object.values(kinds).map(({ model, shape }) => ({
    model,
    make: (seed) => randomHistory(seed, shape(seed)),
    levels: /set|queue|counter|bank/.test(model.name)
      ? ['linearizable', 'eventual']
      : ['linearizable', 'sequential'],
  })),
  registers: [
    {
      model: map(),
      make: (seed) => randomHistory(seed, weakShape(seed, 7)),
      levels: ['causal', 'causal-memory', 'weak-causal', 'session', 'monotonic-reads', 'eventual'],
    },
  ],
  cycles: [
    { model: 'list-append', make: (seed) => tangled(seed, 'append'), levels: isolation.slice(2) },
    {
      model: 'rw-register',
      make: (seed) => tangled(seed, 'w'),
      levels: ['serializable', ...isolation.slice(2, 5)],
    },
  ],
  lists: [
    {
      model: 'list-append',
      make: (seed) => randomHistory(seed, transactionShape(seed, 'append', 5)),
      levels: isolation,
    },
  ],
  transactions: [
    {
      model: 'rw-register',
      make: (seed) => randomHistory(seed, transactionShape(seed, 'w', 5)),
      levels: [...isolation, 'causal', 'session'],
    },
  ],
};

/** The words of a text, without the names of keys and clients. */
const wordingOf = (text: string): string => [...new Set(text.match(/[A-Za-z-]{3,}/g))].join();

test.each(Object.entries(subjects))('of %s (seeds 1 to 60)', (group, some) => {
  const examples = new Map<string, string>();
  const keep = (wording: string, text: string) =>
    examples.set(wording, examples.get(wording) ?? text);
  for (const { model, make, levels } of some) {
    for (const seed of range(1, 60)) {
      const history = make(seed);
      const labels = history.map((one) =>
        label(one, typeof model === 'string' ? undefined : model),
      );
      const longestFirst = labels.toSorted((a, b) => b.length - a.length);
      for (const text of labels) keep(wordingOf(text), text);
      for (const consistency of levels) {
        const { counterexample, exhausted } = checkAndName(history, model, {
          consistency,
          quiescentAt: 8,
        });
        for (const text of [...(counterexample?.because ?? []), exhausted ?? ''].filter(Boolean)) {
          keep(wordingOf(longestFirst.reduce((rest, one) => rest.replaceAll(one, ''), text)), text);
        }
      }
    }
  }
  expectGolden(`history-sentences/${group}.txt`, `${[...examples.values()].join('\n')}\n`);
});
