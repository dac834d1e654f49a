/** A run checks synchronously, so the work on a wrong history must stay small. */
import { expect, test } from 'vitest';
import { check, counter, map, type Model } from '../../invariants/history/index.ts';
import type { History } from '../../sim/history/index.ts';
import { slow } from '../helpers/slow.ts';

/** Three clients update three keys in turn. Then the first misses its own last update. */
function wrongHistory(update: (n: number) => object, initial: unknown): History {
  const calls = Array.from({ length: 36 }, (_, n) => ({
    client: `c${n % 3}`,
    input: { ...update(n + 1), key: `k${Math.floor(n / 3) % 3}` },
    output: null as unknown,
  }));
  calls.push({ client: 'c0', input: { type: 'read', key: 'k2' } as never, output: initial });
  return calls.map((call, n) => ({
    ...call,
    outcome: 'ok',
    invokedAt: 2 * n,
    completedAt: 2 * n + 1,
  }));
}

function checkCounting(history: History, model: Model) {
  let steps = 0;
  const step: Model['step'] = (...given) => {
    steps++;
    return model.step(...given);
  };
  const { verdict, counterexample } = check(
    history,
    { ...model, step },
    { consistency: 'sequential' },
  );
  return { verdict, conflict: counterexample?.conflict.length, steps };
}

test('the reads of each key prune the search for a sequential order', () => {
  const history = wrongHistory((value) => ({ type: 'write', value }), null);
  const { steps, ...found } = checkCounting(history, map());
  expect(found).toEqual({ verdict: 'invalid', conflict: 2 });
  expect(steps).toBeLessThan(1000);
});

slow('without a time limit, a counterexample gets little work', () => {
  const history = wrongHistory((by) => ({ type: 'add', by }), 1);
  const { verdict, steps } = checkCounting(history, counter());
  expect(verdict).toBe('invalid');
  expect(steps).toBeLessThan(500_000);
});
