/** Checks that counters and banks neither create nor lose amounts, however stale a read is. */
import type { CounterInput, History } from '../../../sim/history/index.ts';
import { item } from '../arrays.ts';
import { label } from '../explain.ts';
import type { Model } from '../model.ts';
import { type Whole, plus } from '../models/whole.ts';
import { DIVERGENCE, LOST_WRITE, SUM_TOO_HIGH, WRONG_TOTAL } from '../names/anomaly.ts';
import { type Total, findLostMoney } from '../rules/total.ts';
import type { Finding } from './finding.ts';
import { NO_FINAL_READS } from '../undecided.ts';

const mostSums = 100_000;

/** A final read must include all acknowledged adds, and may include any unacknowledged ones. */
export function findWrongSum(history: History, model: Model, quiescentAt?: number): Finding {
  if (quiescentAt === undefined) return NO_FINAL_READS.quiescence;
  const byKey = new Map<string | undefined, number[]>();
  for (const [index, { input }] of history.entries()) {
    const { key } = input as CounterInput;
    if (!byKey.has(key)) byKey.set(key, []);
    byKey.get(key)?.push(index);
  }
  const all = [...byKey.values()].map((indices) =>
    wrongSumIn(history, indices, model, quiescentAt),
  );
  const wrong = all.find((found) => found !== null && typeof found !== 'string');
  if (wrong !== undefined) return wrong;
  // As with registers, a key without a final read does not keep the others from a verdict.
  const read = all.filter((found) => found !== NO_FINAL_READS.lateRead);
  if (read.length === 0) return NO_FINAL_READS.lateRead;
  return read.find((found) => found !== null) ?? null;
}

/** `indices` are the operations of one counter. */
function wrongSumIn(
  history: History,
  indices: readonly number[],
  model: Model,
  quiescentAt: number,
): Finding {
  let confirmed = model.initial as Whole;
  let open = new Set<Whole>([0]);
  const [adds, reads]: [number[], number[]] = [[], []];
  for (const index of indices) {
    const { input, outcome, invokedAt, completedAt } = item(history, index);
    const asked = input as CounterInput;
    if (asked.type === 'read' && outcome === 'ok' && invokedAt >= quiescentAt) reads.push(index);
    if (asked.type === 'read' || outcome === 'fail') continue;
    adds.push(index);
    // An add that was still in flight may be missing from a final read.
    if ((completedAt ?? Infinity) <= quiescentAt) confirmed = plus(confirmed, asked.by);
    else open = new Set([...open].flatMap((sum) => [sum, plus(sum, asked.by)]));
    if (open.size > mostSums) return `more than ${mostSums} sums are possible`;
  }
  if (reads.length === 0) return NO_FINAL_READS.lateRead;
  const sums = new Set<unknown>([...open].map((sum) => plus(sum, confirmed)));
  const wrong = reads.find((index) => !sums.has(item(history, index).output));
  if (wrong === undefined) return null;
  const because = [
    `${label(item(history, wrong), model)}, but the acknowledged adds sum to ${confirmed}.`,
    ...(open.size > 1 ? ['No subset of the unacknowledged adds explains the difference.'] : []),
  ];
  const finals = reads.map((index) => item(history, index).output as Whole);
  const onlyGrows = adds.every((index) => (item(history, index).input as { by: Whole }).by >= 0);
  const name = nameOfSums(finals, [...sums] as Whole[], onlyGrows);
  return { name, positions: [...adds, wrong], because };
}

/** If adds may be negative, a lost one looks like a repeated one. */
function nameOfSums(
  finals: readonly Whole[],
  possible: readonly Whole[],
  onlyGrows: boolean,
): string {
  const isTooHigh = (sum: Whole): boolean => possible.every((other) => sum > other);
  const isTooLow = (sum: Whole): boolean => possible.every((other) => sum < other);
  if (onlyGrows && finals.some(isTooHigh)) return SUM_TOO_HIGH;
  const agree = new Set(finals).size === 1;
  // If the nodes differ, each add may still be at one of them.
  if (onlyGrows && finals.every(isTooLow)) return agree ? LOST_WRITE : 'sum too low';
  return agree ? 'wrong sum' : DIVERGENCE;
}

/** All reads of all accounts must have the same total, whichever transfers they include. */
export function findWrongTotal(history: History, model: Model): Finding {
  type Balances = Readonly<Record<string, Whole>>;
  type Input = Partial<{ type: string; from: string; to: string; opening: number; accounts: [] }>;
  const inputs = history.map(({ input }) => input as Input);
  const seen = history.flatMap(({ outcome, output }, operation) =>
    outcome === 'ok' && item(inputs, operation).type !== 'transfer'
      ? { operation, balances: (output ?? {}) as Balances }
      : [],
  );
  const accounts = new Set([
    ...seen.flatMap(({ balances }) => Object.keys(balances)),
    ...inputs.flatMap(({ from, to }) => [from ?? [], to ?? []].flat()),
  ]);
  const sumOf = (balances: Balances): Whole => Object.values(balances).reduce(plus, 0);
  const totals: Total[] = seen.flatMap(({ operation, balances }) => {
    const asked = item(inputs, operation).accounts?.length ?? accounts.size;
    return asked < accounts.size ? [] : { operation, sum: sumOf(balances) };
  });
  if (totals.length === 0) return NO_FINAL_READS.total;
  const [opening, initial] = [inputs[0]?.opening, model.initial as Balances];
  if (opening !== undefined) totals.unshift({ operation: -1, sum: opening * accounts.size });
  else if ([...accounts].every((account) => account in initial)) {
    totals.unshift({ operation: -1, sum: sumOf(initial) });
  }
  const lost = findLostMoney(totals);
  const because = lost?.because?.((index) => label(item(history, index), model)) ?? [];
  return lost === null ? null : { name: WRONG_TOTAL, positions: lost.conflict, because };
}
