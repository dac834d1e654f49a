/** Prunes the search of a counter that only grows, by looking ahead at its reads. */
import type { CounterInput, CounterOutput } from '../../../sim/history/index.ts';
import { at } from '../arrays.ts';
import type { Foreseen, Foresight } from '../model.ts';
import { countsOf } from './counter.ts';

/**
 * Once the sum exceeds that of a remaining read, that read can no longer be placed. O(1) per step:
 * the remaining reads are linked in order of their sums. Null if any add is negative.
 */
export function foreseeCounter(
  operations: readonly Foreseen<CounterInput, CounterOutput>[],
): Foresight<number | bigint> | null {
  const counts = countsOf(operations);
  if (counts === null || counts.some(({ by }) => by < 0)) return null;
  const sums = counts.map(({ reported }) => reported ?? Infinity);
  const order = [...sums.keys()].filter((operation) => (sums[operation] ?? Infinity) < Infinity);
  order.sort((a, b) => (sums[a] ?? 0) - (sums[b] ?? 0));
  // Cell 0 is the head, cell n + 1 operation n.
  const next = new Int32Array(operations.length + 1).fill(-1);
  const previous = new Int32Array(operations.length + 1).fill(-1);
  let last = 0;
  for (const operation of order) {
    next[last] = operation + 1;
    previous[operation + 1] = last;
    last = operation + 1;
  }
  return {
    matters: () => true,
    take(operation) {
      const [before, after] = [at(previous, operation + 1), at(next, operation + 1)];
      if (before < 0) return;
      next[before] = after;
      if (after >= 0) previous[after] = before;
    },
    undo(operation) {
      const [before, after] = [at(previous, operation + 1), at(next, operation + 1)];
      if (before < 0) return;
      next[before] = operation + 1;
      if (after >= 0) previous[after] = operation + 1;
    },
    isDead(_before, sum, operation) {
      let first = at(next, 0);
      if (first === operation + 1) first = at(next, first);
      return first > 0 && (sums[first - 1] ?? Infinity) < sum;
    },
  };
}
