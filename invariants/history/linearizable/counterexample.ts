/** The small counterexample of a history that is not linearizable, and its explanation. */
import type { History } from '../../../sim/history/index.ts';
import { item } from '../arrays.ts';
import { evidenceOf } from '../evidence.ts';
import { explainOrder, label } from '../explain.ts';
import { asInfo, allowanceOf, shrink, weakenAllBut } from '../minimize.ts';
import type { Model } from '../model.ts';
import { isRegister, registerAnomalies } from '../names/registers.ts';
import type { Budget, Counterexample } from '../result.ts';
import { weakenFor } from '../weaken.ts';
import { type Decision, decide } from './decide.ts';
import { type Prefix, absent, endOf, shortestPrefix } from './first-wrong.ts';
import type { Conflict } from './judge.ts';
import { asListed, isMinimal, proofOf } from './proof.ts';
import { suspectsIn } from './suspects.ts';

type Unexplained = Omit<Counterexample, 'because'>;

/** A minimal counterexample of this size is preferred to a smaller one that may not be minimal. */
const few = 6;
/** Shrinking a longer history that needs a search takes seconds, if its values repeat. */
const mostShrunk = 200;
/** A second attempt looks only at this many last replies. */
const mostRetried = 32;

/** The first wrong answer, with the operations that prove it. */
export function counterexampleOf(
  history: History,
  model: Model,
  whole: Decision,
  budget: Budget,
  earliest = false,
): Counterexample {
  const question = { history, isLinearizable: true };
  const reads = isRegister(model) ? [...registerAnomalies(question, model)] : [];
  const suspectedAt = reads.reduce(
    (first, [position]) => Math.min(first, endOf(item(history, position))),
    Infinity,
  );
  const prefix =
    whole.conflict?.because && !earliest
      ? { operations: history, decision: whole }
      : shortestPrefix(history, model, whole, { ...budget, suspectedAt });
  const { partition = [], conflict } = prefix.decision;
  if (conflict?.because) {
    const ruled = fromRule(history, model, partition, conflict);
    const scope = prefix.decision === whole ? [] : ['This leaves out what was invoked later.'];
    const minimal = isMinimal(ruled, model);
    return asListed({ ...ruled, because: [...ruled.because, ...scope], minimal }, model);
  }
  const members = new Set(partition);
  const part = prefix.operations.map((one, index) => (members.has(index) ? one : absent));
  const isAnswered = (index: number): boolean => item(part, index).outcome === 'ok';
  const [, read] = reads.find(([position]) => isAnswered(position)) ?? [];
  const named = read && (read.conflict ?? read.positions).filter(isAnswered);
  const proof = named
    ? proofOf(part, model, named, read.positions)
    : searchedProof(part, model, budget);
  const short = proof && { ...proof, history: proof.positions.map((at) => item(history, at)) };
  const explained = (found: Unexplained) => ({ ...found, because: because(found, model) });
  const isCostly = conflict === undefined && partition.length > mostShrunk;
  if (short !== null && (short.minimal || isCostly)) return explained(asListed(short, model));
  const shrunk = shrinkPrefix(history, model, prefix, short?.conflict, budget);
  return explained(short !== null && shrunk.history.length > few ? asListed(short, model) : shrunk);
}

/** A proof is a local minimum. If it is long, one without one of its reads may be shorter. */
function searchedProof(part: History, model: Model, budget: Budget): ReturnType<typeof proofOf> {
  const proofIn = (some: History, mostReplies?: number) => {
    const suspects = suspectsIn(some, model, budget.mayContinue, mostReplies);
    return suspects && proofOf(some, model, suspects);
  };
  let best = proofIn(part);
  for (const index of best?.conflict.slice(0, few) ?? []) {
    const { input, output } = item(part, index);
    if (best === null || best.positions.length <= few || !model.isPure?.(input, output)) continue;
    const other = proofIn(part.with(index, absent), mostRetried);
    if (other?.minimal && other.positions.length < best.positions.length) best = other;
  }
  return best;
}

/** Weakens the failing partition, beginning with all that neither proof has named. */
function shrinkPrefix(
  history: History,
  model: Model,
  { operations, decision: { partition = [], conflict, parts, configurations } }: Prefix,
  proven: readonly number[] | undefined,
  budget: Budget,
): Unexplained {
  const members = onSameKey(history, model, partition);
  const prefix = members.map((index) => item(operations, index));
  const weaken = weakenFor(model);
  const split = parts && counterexampleOf(parts.history, model, parts.decision, budget).conflict;
  const named = split?.map((index) => parts?.origins[index] ?? -1) ?? conflict?.operations;
  const starts = [proven, named].flatMap((suspects) => {
    const keep = new Set(suspects?.map((index) => members.indexOf(index)));
    return keep.size === 0 ? [] : [weakenAllBut(prefix, keep, weaken)];
  });
  const found = shrink({
    history: members.map((index) => item(history, index)),
    weaken,
    evidenceOf: evidenceOf(model),
    mayContinue: budget.mayContinue,
    allowance: allowanceOf(budget, prefix, configurations),
    decide: (candidate, within) => decide(candidate, model, within),
    starts: [...starts, prefix],
  });
  const inHistory = (index: number): number => members[index] ?? -1;
  return {
    ...found,
    positions: found.positions.map(inHistory),
    conflict: found.conflict.map(inHistory),
  };
}

/** Also the failed and later operations, because a read may have returned one of their values. */
function onSameKey(history: History, model: Model, partition: readonly number[]): number[] {
  const keyOf = (index: number): unknown => model.partitionBy?.(item(history, index).input);
  const keys = new Set(partition.map(keyOf));
  return [...history.keys()].filter((index) => keys.has(undefined) || keys.has(keyOf(index)));
}

/** A model's own rule gives the operations and the reason, so no search is needed. */
function fromRule(
  history: History,
  model: Model,
  partition: readonly number[],
  { operations, context, because: reason }: Conflict,
): Omit<Counterexample, 'minimal'> {
  const isInConflict = new Set(operations);
  const failed = operations.length === 1 ? failedWriters(history, model, operations) : [];
  const positions = [...new Set([...operations, ...context, ...failed])].sort((a, b) => a - b);
  const shown = positions.flatMap((index) => history[index] ?? []);
  const name = (member: number): string => {
    const operation = history[partition[member] ?? -1];
    return operation === undefined ? 'an operation' : label(operation, model);
  };
  return {
    because: [
      ...(reason?.(name) ?? []),
      ...failed.map((index) => `${label(item(history, index), model)} failed.`),
    ],
    history: shown,
    positions,
    conflict: positions.filter(
      (index) => isInConflict.has(index) && history[index]?.outcome === 'ok',
    ),
    core: shown.map((operation, place) =>
      isInConflict.has(positions[place] ?? -1) || operation.outcome === 'fail'
        ? operation
        : asInfo(operation),
    ),
  };
}

/** The failed operations that are the only writers of a value that the readers saw. */
function failedWriters(history: History, model: Model, readers: readonly number[]): number[] {
  const evidence = evidenceOf(model);
  const seen = new Set(readers.flatMap((index) => evidence(item(history, index)).saw));
  const left = history.map((operation) => evidence(asInfo(operation)).left);
  for (const [index, { outcome }] of history.entries()) {
    if (outcome !== 'fail') for (const what of item(left, index)) seen.delete(what);
  }
  return [...history.keys()].filter((index) => item(left, index).some((what) => seen.has(what)));
}

/** Explains the real-time order of the conflicting operations. */
function because({ core, history }: Unexplained, model: Model): string[] {
  const certain = core.filter(({ outcome }) => outcome === 'ok');
  const [only] = certain;
  if (certain.length !== 1 || only === undefined) {
    const order = explainOrder(certain, model);
    return [
      ...(order.length > 0 ? order : ['The operations in conflict overlap in time.']),
      'However, no order that respects this explains the result of every operation.',
    ];
  }
  const name = label(only, model);
  const { saw } = evidenceOf(model)(only);
  const end = only.completedAt ?? Infinity;
  const writers = history.filter((other) =>
    evidenceOf(model)(other).left.some((what) => saw.includes(what)),
  );
  return [
    `${name} is impossible: no order of the operations invoked before it returned ` +
      'gives that result.',
    ...writers.flatMap((writer) => {
      if (writer.outcome === 'fail') return [`${label(writer, model)} failed.`];
      return writer.invokedAt > end ? [`${label(writer, model)} was invoked only after that.`] : [];
    }),
  ];
}
