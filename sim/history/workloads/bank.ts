/** Transfers between accounts: whatever happens, the sum of all balances stays the same. */
import type { Command } from '../../engine/index.ts';
import { withProbability, type Operations } from './operations.ts';

export type BankConfig = {
  readonly kind: 'bank';
  readonly accounts: number;
  /** What each account holds at first. */
  readonly opening: number;
  /** The largest amount of a transfer. The smallest is 1. */
  readonly maxAmount: number;
  /** A read returns all balances at once. */
  readonly readPercent: number;
};

/** Accounts are a1, a2, … A transfer's two accounts differ, unless there is only one. */
export function bankOperations(config: BankConfig): Operations {
  const { opening, maxAmount, readPercent } = config;
  const accounts = Array.from({ length: config.accounts }, (_, i) => `a${i + 1}`);
  const operations: Operations = {
    next(_client, _sequence, choose): Command {
      if (withProbability(readPercent, choose)) return { type: 'balances', accounts, opening };
      const source = choose(accounts.length);
      const target = (source + 1 + choose(accounts.length - 1)) % accounts.length;
      const [from, to] = [accounts[source], accounts[target]];
      return { type: 'transfer', from, to, amount: choose(maxAmount) + 1, opening };
    },
    fork: () => operations,
  };
  return operations;
}
