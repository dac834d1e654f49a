/** Checks that the total of all accounts never changes. */
import type { Contradiction } from '../model.ts';

/** The total that one read saw. */
export interface Total {
  /** -1 stands for the opening balances. */
  readonly operation: number;
  readonly sum: number | bigint;
}

/** The first read whose sum is not that of the others; null when all agree. */
export function findLostMoney(totals: readonly Total[]): Contradiction | null {
  const [first] = totals;
  const other = totals.find(({ sum }) => sum !== first?.sum);
  if (first === undefined || other === undefined) return null;
  return {
    conflict: [first.operation, other.operation].filter((operation) => operation >= 0),
    because(label) {
      const before =
        first.operation < 0
          ? `All accounts together held ${first.sum} at first.`
          : `${label(first.operation)} sums to ${first.sum}.`;
      return [
        before,
        `${label(other.operation)} sums to ${other.sum}.`,
        'Transfers between the accounts cannot change the total.',
      ];
    },
  };
}
