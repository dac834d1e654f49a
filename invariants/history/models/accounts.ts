/** Accounts as in Jepsen's bank test: transfers, and reads of all balances. */
import { canonical } from '../../../sim/engine/index.ts';
import type { AccountsInput, AccountsOutput } from '../../../sim/history/index.ts';
import { type Foreseen, type Judgement, type Model, show } from '../model.ts';
import {
  type Statement,
  type Transfer,
  distanceToBalances,
  findWrongBalance,
} from '../rules/balances.ts';
import { findLostMoney } from '../rules/total.ts';
import { type Whole, plus } from './whole.ts';

/** An account that has not been read yet, relative to its unknown opening balance. */
interface Unread {
  readonly change: Whole;
  /** The lowest `change` so far, because no balance may go below zero. */
  readonly least: Whole;
}

type Accounts = { readonly [account: string]: Whole | Unread };

/**
 * The first read fixes the opening balances, unless `initial` gives them. A transfer happens only
 * if the funds suffice.
 */
export function accounts(
  initial: Readonly<Record<string, Whole>> = {},
): Model<Accounts, AccountsInput, AccountsOutput> {
  return {
    name: 'bank',
    initial,
    step(state, input, output) {
      if (input.type === 'read') return output === undefined ? state : read(state, output ?? {});
      const { from, to, amount } = input;
      if (from === to) return state;
      const left = changed(state[from], -amount);
      return left === null
        ? null
        : { ...state, [from]: left, [to]: changed(state[to], amount) ?? 0 };
    },
    judge: (operations) => checkTotals(operations) ?? checkBalances(operations, initial),
    distanceTo: ({ type }, output) => (type === 'read' ? distanceToBalances(output ?? {}) : null),
    // A completed read is not pure, because the first one fixes the balances.
    isPure: ({ type }, output) => type === 'read' && output === undefined,
    keyOf: canonical,
    describe(input, output) {
      if (input.type === 'read') return `read → ${output === undefined ? '?' : show(output)}`;
      return `transfer ${input.amount} from ${input.from} to ${input.to}`;
    },
  };
}

/** Null when it would be below zero. */
function changed(account: Whole | Unread | undefined, by: Whole): Whole | Unread | null {
  if (typeof account === 'number' || typeof account === 'bigint') {
    const after = plus(account, by);
    return after < 0 ? null : after;
  }
  const { change, least } = account ?? { change: 0, least: 0 };
  const after = plus(change, by);
  return { change: after, least: after < least ? after : least };
}

function read(state: Accounts, reported: NonNullable<AccountsOutput>): Accounts | null {
  let learned: Record<string, Whole | Unread> | null = null;
  for (const account of Object.keys(reported)) {
    const balance = reported[account] ?? null;
    const held = state[account] ?? { change: 0, least: 0 };
    if (balance === null || balance < 0) return null;
    if (typeof held !== 'object') {
      if (held !== balance) return null;
    } else if (plus(plus(balance, -held.change), held.least) < 0) return null;
    else (learned ??= { ...state })[account] = balance;
  }
  const isMissing = ([account, held]: [string, Whole | Unread]): boolean =>
    !(account in reported) && typeof held !== 'object' && held !== 0;
  return Object.entries(state).some(isMissing) ? null : (learned ?? state);
}

/** All reads that cover every account must have the same total. Null if they do. */
function checkTotals(
  operations: readonly Foreseen<AccountsInput, AccountsOutput>[],
): Judgement | null {
  const accounts = new Set(
    operations.flatMap(({ input, output }) =>
      input.type === 'read' ? Object.keys(output ?? {}) : [input.from, input.to],
    ),
  );
  const totals = operations.flatMap(({ input, output }, operation) => {
    const balances = input.type === 'read' ? Object.values(output ?? {}) : [];
    if (balances.length < accounts.size) return [];
    const sum = balances.reduce<number>(
      (total, balance) => (typeof balance === 'number' ? total + balance : NaN),
      0,
    );
    return Number.isSafeInteger(sum) ? [{ operation, sum }] : [];
  });
  return findLostMoney(totals);
}

/** Also returns null if an amount is not an integer or is too large to add exactly. */
function checkBalances(
  operations: readonly Foreseen<AccountsInput, AccountsOutput>[],
  initial: Readonly<Record<string, Whole>>,
): Judgement | null {
  const transfers: Transfer[] = [];
  const seen: { readonly reported: AccountsOutput; readonly times: Omit<Statement, 'balances'> }[] =
    [{ reported: initial, times: { operation: -1, call: -1, end: -1 } }];
  for (const [operation, { input, output, call, return: end }] of operations.entries()) {
    const times = { operation, call, end };
    if (input.type === 'read') {
      if (output !== undefined) seen.push({ reported: output, times });
      continue;
    }
    const { from, to, amount } = input;
    if (!isSmall(amount)) return null;
    transfers.push({ ...times, from, to, amount });
  }
  const statements = seen.map(({ reported, times }) => {
    const balances = Object.entries(reported ?? {}).flatMap(([account, balance]) =>
      isSmall(balance) ? [[account, balance] as const] : [],
    );
    return { ...times, balances: Object.fromEntries(balances) };
  });
  return findWrongBalance(transfers, statements);
}

/** Millions of such numbers can be added exactly. */
function isSmall(amount: Whole | null): amount is number {
  return typeof amount === 'number' && Number.isInteger(amount) && Math.abs(amount) < 4_294_967_296;
}
