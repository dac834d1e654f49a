/** The small counterexample of a history that is not linearizable, and its explanation. */
import type { History, Operation } from '../../../sim/history/index.ts';
import { item } from '../arrays.ts';
import { evidenceOf } from '../evidence.ts';
import { explainOrder, label } from '../explain.ts';
import { type Selection, type Weaken, asInfo, shrink, weakenAllBut } from '../minimize.ts';
import type { Model } from '../model.ts';
import type { Budget, Counterexample } from '../result.ts';
import { weakenFor } from '../weaken.ts';
import { type Decision, decide } from './decide.ts';
import type { Conflict } from './judge.ts';

/** Starts from the failing partition, truncated at the furthest point that the search reached. */
export function counterexampleOf(
  history: History,
  model: Model,
  { partition = [], conflict, deepest, parts }: Decision,
  budget: Budget,
): Counterexample {
  if (conflict?.because) {
    const ruled = fromRule(history, model, partition, conflict);
    return { ...ruled, minimal: isMinimal(ruled, model, budget) };
  }
  const members = [...partition, ...failedBeside(history, model, partition)].sort((a, b) => a - b);
  const part = members.flatMap((index) => history[index] ?? []);
  const weaken = weakenFor(model);
  const found = shrink({
    history: part,
    weaken,
    evidenceOf: evidenceOf(model),
    mayContinue: budget.mayContinue,
    decide: (candidate, within) => decide(candidate, model, within),
    starts: (isInvalid) => {
      const prefix = (): Selection => shortestPrefix(part, weaken, isInvalid);
      const suspects =
        parts === undefined
          ? conflict?.operations
          : counterexampleOf(parts.history, model, parts.decision, budget).conflict.map(
              (each) => parts.origins[each] ?? -1,
            );
      if (suspects !== undefined) {
        const keep = new Set(suspects.map((index) => members.indexOf(index)));
        return [() => weakenAllBut(part, keep, weaken), prefix];
      }
      return deepest === undefined ? [prefix] : [() => until(part, deepest, weaken), prefix];
    },
  });
  const inHistory = (index: number): number => members[index] ?? -1;
  return {
    ...found,
    positions: found.positions.map(inHistory),
    conflict: found.conflict.map(inHistory),
    because: because(found, model),
  };
}

/** The failed operations on the same key, because a read may have returned one of their values. */
function failedBeside(history: History, model: Model, partition: readonly number[]): number[] {
  const keyOf = (index: number): unknown => model.partitionBy?.(history[index]?.input);
  const key = keyOf(partition[0] ?? -1);
  return [...history.keys()].filter(
    (index) => history[index]?.outcome === 'fail' && keyOf(index) === key,
  );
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

/** Larger conflicts are not tested for minimality. */
const mostAsked = 20;
const configurationsEach = 10_000;

/** Whether all of the conflict is needed. A rule may name more, to give a simpler reason. */
function isMinimal(
  { core, conflict }: Pick<Counterexample, 'core' | 'conflict'>,
  model: Model,
  { mayContinue }: Budget,
): boolean {
  if (conflict.length > mostAsked) return false;
  const weaken = weakenFor(model);
  const budget = { configurations: configurationsEach, mayContinue };
  return core.every((operation, place) =>
    weaken(operation).every((weaker) => {
      const less = core.flatMap((other, index) => (index === place ? (weaker ?? []) : [other]));
      return decide(less, model, budget).verdict === 'valid';
    }),
  );
}

/** What had happened by `time`: operations still open then are weakened. */
function until(history: History, time: number, weaken: Weaken): Selection {
  return history.map((operation) => {
    if (operation.invokedAt > time) return null;
    const wasOpen = operation.completedAt === null || operation.completedAt > time;
    return wasOpen ? (weaken(operation)[0] ?? dropIfOk(operation)) : operation;
  });
}

function dropIfOk(operation: Operation): Operation | null {
  return operation.outcome === 'ok' ? null : operation;
}

/** Linearizability is closed under prefixes: the shortest bad one is found by bisection. */
function shortestPrefix(
  history: History,
  weaken: Weaken,
  isInvalid: (history: History) => boolean,
): Selection {
  const times = history
    .flatMap(({ completedAt }) => (completedAt === null ? [] : [completedAt]))
    .sort((a, b) => a - b);
  let low = 0;
  let high = times.length - 1;
  while (low < high) {
    const middle = (low + high) >> 1;
    const prefix = until(history, times[middle] ?? 0, weaken).filter((kept) => kept !== null);
    if (isInvalid(prefix)) high = middle;
    else low = middle + 1;
  }
  return until(history, times[high] ?? Infinity, weaken);
}

/** Explains the real-time order of the conflicting operations. */
function because({ core, history }: Omit<Counterexample, 'because'>, model: Model): string[] {
  const certain = core.filter(({ outcome }) => outcome === 'ok');
  const [only] = certain;
  if (certain.length !== 1 || only === undefined) {
    return [
      ...explainOrder(certain, model),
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
