/** Accounts with transfers between them; the sum of all balances never changes. */
import type { BankInput, BankOutput } from '../../../sim/history/index.ts';
import { type Foreseen, type Judgement, type Model, show } from '../model.ts';
import { type Transfer, distanceToBalances, findWrongBalance } from '../rules/balances.ts';
import { findLostMoney } from '../rules/total.ts';

type Balances = { readonly [account: string]: number };

/** A transfer happens exactly when the money suffices. Untouched accounts hold `opening`. */
export function bank(): Model<Balances, BankInput, BankOutput> {
  return {
    name: 'bank',
    initial: {},
    step(state, input, output) {
      const balance = (account: string): number => state[account] ?? input.opening;
      if (input.type === 'balances') {
        const reported = output as Balances | undefined;
        const agrees = input.accounts.every((account) => reported?.[account] === balance(account));
        return reported === undefined || agrees ? state : null;
      }
      const { from, to, amount } = input;
      const suffices = balance(from) >= amount;
      const reported = output as { readonly transferred?: boolean } | undefined;
      if (reported?.transferred !== undefined && reported.transferred !== suffices) return null;
      if (!suffices || from === to) return state;
      return { ...state, [from]: balance(from) - amount, [to]: balance(to) + amount };
    },
    judge: checkBank,
    distanceTo: ({ type, opening }, output) =>
      type === 'balances' ? distanceToBalances(output, opening) : null,
    isPure: (input, output) =>
      input.type === 'balances' ||
      (output !== undefined && 'transferred' in output && output.transferred === false),
    describe(input, output) {
      const answer = output === undefined ? '?' : show(output);
      if (input.type === 'balances') return `balances → ${answer}`;
      return `transfer ${input.amount} from ${input.from} to ${input.to} → ${answer}`;
    },
  };
}

/** The checks that need no search: the total, and each account on its own. */
function checkBank(operations: readonly Foreseen<BankInput, BankOutput>[]): Judgement | null {
  const accounts = new Set(
    operations.flatMap(({ input }) =>
      input.type === 'balances' ? input.accounts : [input.from, input.to],
    ),
  );
  const opening = operations[0]?.input.opening ?? 0;
  if (operations.some(({ input }) => input.opening !== opening)) return null;
  const totals = operations.flatMap(({ input, output }, operation) => {
    if (input.type !== 'balances' || output === undefined) return [];
    if (new Set(input.accounts).size < accounts.size) return [];
    const reported = output as Balances;
    const sum = [...accounts].reduce((total, account) => total + (reported[account] ?? NaN), 0);
    return Number.isSafeInteger(sum) ? [{ operation, sum }] : [];
  });
  const wrong = findLostMoney([{ operation: -1, sum: opening * accounts.size }, ...totals]);
  if (wrong !== null || !Number.isInteger(opening)) return wrong;
  const first = Object.fromEntries([...accounts].map((account) => [account, opening]));
  return checkBalances(operations, first);
}

/** Also returns null if an amount is not an integer. */
function checkBalances(
  operations: readonly Foreseen<BankInput, BankOutput>[],
  first: Balances,
): Judgement | null {
  const transfers: Transfer[] = [];
  const statements = [{ operation: -1, balances: first, call: -1, end: -1 }];
  for (const [operation, { input, output, call, return: end }] of operations.entries()) {
    if (input.type === 'balances') {
      const reported = Object.entries((output ?? {}) as Balances);
      const balances = Object.fromEntries(reported.filter(([, held]) => Number.isInteger(held)));
      statements.push({ operation, balances, call, end });
      continue;
    }
    const { from, to, amount } = input;
    if (!Number.isInteger(amount)) return null;
    const { transferred } = (output ?? {}) as { readonly transferred?: boolean };
    if (transferred === false) continue;
    const happened = transferred === true ? end : Infinity;
    transfers.push({ operation, from, to, amount, call, end: happened });
  }
  return findWrongBalance(transfers, statements);
}
