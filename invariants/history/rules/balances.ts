/** Balances of accounts that no order of the transfers can explain, found without a search. */
import { item } from '../arrays.ts';
import type { Contradiction } from '../model.ts';
import { type Change, boundsOf } from './sums.ts';

export interface Transfer {
  readonly operation: number;
  readonly from: string;
  readonly to: string;
  readonly amount: number;
  readonly call: number;
  /** Infinity: it may never have happened. */
  readonly end: number;
}

/** The balances that a read saw. An `operation` of -1 stands for the opening balances. */
export interface Statement {
  readonly operation: number;
  readonly balances: Readonly<Record<string, number>>;
  readonly call: number;
  readonly end: number;
}

/** An observed balance, and the range of opening balances that it implies. */
interface Sighting {
  readonly statement: Statement;
  readonly balance: number;
  readonly least: number;
  readonly most: number;
}

/**
 * Each observed balance bounds the account's opening balance, because earlier transfers are known
 * and concurrent ones are few. Two balances with disjoint bounds contradict each other. Amounts are
 * integers, so sums are exact.
 */
export function findWrongBalance(
  transfers: readonly Transfer[],
  statements: readonly Statement[],
): Contradiction | null {
  const accounts = new Set(statements.flatMap(({ balances }) => Object.keys(balances)));
  for (const account of accounts) {
    const changes = changesOf(account, transfers);
    const boundsBetween = boundsOf(changes);
    const sights = statements.flatMap((statement): Sighting[] => {
      const balance = statement.balances[account];
      if (balance === undefined) return [];
      const { least, most } = boundsBetween(statement.call, statement.end);
      return [{ statement, balance, least: balance - most, most: balance - least }];
    });
    if (sights.length === 0) continue;
    const high = sights.reduce((one, other) => (other.least > one.least ? other : one));
    const low = sights.reduce((one, other) => (other.most < one.most ? other : one));
    if (high.least <= low.most) continue;
    // The nearer the two are in time, the fewer transfers lie between them.
    const below = nearest(
      high,
      sights.filter(({ most }) => most < high.least),
    );
    const above = nearest(
      below,
      sights.filter(({ least }) => least > below.most),
    );
    return contradiction(account, changes, above, below);
  }
  return null;
}

function nearest(to: Sighting, sights: readonly Sighting[]): Sighting {
  const far = ({ statement }: Sighting): number => Math.abs(statement.call - to.statement.call);
  return sights.reduce((one, other) => (far(other) < far(one) ? other : one));
}

function changesOf(account: string, transfers: readonly Transfer[]): Change[] {
  return transfers.flatMap(({ from, to, amount, operation, call, end }) => {
    if (from === to || (from !== account && to !== account)) return [];
    return [{ operation, by: to === account ? amount : -amount, call, end }];
  });
}

/** Explains why `high` is too large for `low` to be right, whatever happened between them. */
function contradiction(
  account: string,
  changes: readonly Change[],
  high: Sighting,
  low: Sighting,
): Contradiction {
  const gap = high.least - low.most;
  const [more, less] = [high.statement, low.statement];
  // The transfers that certainly happened between the two reads. The largest ones suffice.
  const certain = changes.filter(({ by, call, end }) =>
    by > 0 ? call > more.end && end < less.call : call > less.end && end < more.call,
  );
  certain.sort((a, b) => Math.abs(b.by) - Math.abs(a.by));
  let spare = gap - 1;
  while (certain.length > 0 && Math.abs(item(certain, certain.length - 1).by) <= spare) {
    spare -= Math.abs(certain.pop()?.by ?? 0);
  }
  const possible = changes.filter(({ by, call, end }) =>
    by > 0 ? call < more.end && end > less.call : call < less.end && end > more.call,
  );
  return {
    conflict: [more.operation, less.operation, ...certain.map(({ operation }) => operation)].filter(
      (operation) => operation >= 0,
    ),
    context: possible.map(({ operation }) => operation),
    because(label) {
      const seen = ({ statement, balance }: Sighting): string =>
        statement.operation < 0
          ? `Account ${account} held ${balance} at first.`
          : `${label(statement.operation)} shows ${balance} in account ${account}.`;
      return [
        seen(low),
        seen(high),
        'If the first is right, then with the transfers that were made ' +
          `the second can be ${high.balance - gap} at most.`,
      ];
    },
  };
}

/** Increases with the number and size of the differences. An unknown balance matches. */
export function distanceToBalances(
  reported: Readonly<Record<string, unknown>>,
  opening?: number,
): (state: Readonly<Record<string, unknown>>) => number {
  const [accounts, balances] = [Object.keys(reported), Object.values(reported)];
  return (state) => {
    let [wrong, off] = [0, 0];
    for (let index = 0; index < accounts.length; index += 1) {
      const held = state[accounts[index] ?? ''] ?? opening;
      if (typeof held !== 'number' || held === balances[index]) continue;
      wrong += 1;
      off += Math.abs(held - Number(balances[index]));
    }
    return 0.2 * wrong + (5 * off) / (off + 25);
  };
}
