/** Minimizes counterexamples, for all checkers. */
import type { History, Operation } from '../../sim/history/index.ts';
import { item } from './arrays.ts';
import type { EvidenceOf } from './evidence.ts';
import type { Budget, Counterexample } from './result.ts';

/** A version of a history: null where an operation is left out. */
export type Selection = readonly (Operation | null)[];

/**
 * The weaker versions of an operation, weakest first: removed (null) if it only read, otherwise
 * `info`. Weakening must never make a valid history invalid.
 */
export type Weaken = (operation: Operation) => readonly (Operation | null)[];

/** The operation with an unknown outcome. */
export function asInfo(operation: Operation): Operation {
  const { output: _output, ...rest } = operation;
  return { ...rest, outcome: 'info', completedAt: null };
}

/** Weakens all operations except `keep` as far as possible. */
export function weakenAllBut(
  history: History,
  keep: ReadonlySet<number>,
  weaken: Weaken,
): Selection {
  return history.map((operation, index) =>
    keep.has(index) ? operation : weakest(operation, weaken),
  );
}

function weakest(operation: Operation, weaken: Weaken): Operation | null {
  let current = operation;
  for (;;) {
    const [weaker] = weaken(current);
    if (weaker === undefined) return current;
    if (weaker === null) return null;
    current = weaker;
  }
}

/** An invalid history, and the functions needed to minimize it. */
export interface Shrinking {
  readonly history: History;
  readonly weaken: Weaken;
  readonly evidenceOf: EvidenceOf;
  /** The checker. If it gives up, the candidate is rejected and the result is not minimal. */
  readonly decide: (
    history: History,
    budget: Budget,
  ) => { readonly verdict: string; readonly configurations: number };
  /** Smaller selections that are probably still invalid. The first invalid one is used. */
  readonly starts?: readonly Selection[];
  readonly mayContinue: () => boolean;
  /** Default: `generous`. */
  readonly allowance?: Allowance;
}

/** How many configurations the checks for one counterexample may explore. */
interface Allowance {
  readonly together: number;
  /** The limit for a single check, unless the history is longer. */
  readonly atOnce: number;
}

const generous: Allowance = { together: 3_000_000, atOnce: 100_000 };

/**
 * `configurations` is what the verdict took. A generous allowance can take half a minute, and a
 * search pays it again in each repetition of a failing run, so it needs a time limit.
 */
export function allowanceOf(
  { isUntimed }: Budget,
  history: History,
  configurations: number,
): Allowance {
  if (isUntimed !== true) return generous;
  const ofOneCheck = history.length + configurations;
  return {
    together: Math.min(generous.together, 20_000 + 20 * ofOneCheck),
    atOnce: Math.min(generous.atOnce, 1000 + 2 * ofOneCheck),
  };
}

/**
 * Returns an invalid part of the history, whose core is minimal unless the budget ran out. It
 * bisects first, so a conflict of k operations among n costs O(k log n) checks, and then tries
 * each alone.
 */
export function shrink(shrinking: Shrinking): Omit<Counterexample, 'because'> {
  const { history, weaken, starts = [] } = shrinking;
  const steps = stepsOf(shrinking);
  const start = starts.find((one) => steps.isInvalid(compact(one))) ?? history;
  const heard = start.map((one) => (one === null || isSilent(one, weaken) ? null : one));
  const core = weakenFully(heard, steps);
  const isFinished = !steps.isOver();
  const shown = withWriters(dropOptional(core, steps), shrinking, steps);
  const positions = shown.flatMap((operation, index) => (operation === null ? [] : [index]));
  const listed = {
    history: positions.map((index) => item(history, index)),
    positions,
    conflict: positions.filter((index) => shown[index]?.outcome === 'ok'),
  };
  const isNeeded = isFinished && needsEachReply(listed, weaken, (less) => !steps.isInvalid(less));
  return {
    ...listed,
    core: compact(shown).filter((operation) => !isSilent(operation, weaken)),
    minimal: isNeeded && steps.isDecided(),
  };
}

/**
 * Whether the listed operations are valid if any one in conflict has no reply. A minimal core does
 * not prove that, because the reply of a related operation may make a second conflict.
 */
export function needsEachReply(
  { history, positions, conflict }: Pick<Counterexample, 'history' | 'positions' | 'conflict'>,
  weaken: Weaken,
  isValid: (history: History) => boolean,
): boolean {
  return conflict.every((position) => {
    const place = positions.indexOf(position);
    const unanswered: Selection = [weakest(item(history, place), weaken)];
    return isValid(history.toSpliced(place, 1, ...compact(unanswered)));
  });
}

/** The checks of one counterexample, which share a budget. */
export function stepsOf(
  shrinking: Pick<Shrinking, 'weaken' | 'decide' | 'mayContinue' | 'allowance'>,
): Steps {
  const { weaken, decide, mayContinue, allowance = generous } = shrinking;
  let left = allowance.together;
  let isDecided = true;
  const isOver = (): boolean => left <= 0 || !mayContinue();
  const isInvalid = (candidate: History): boolean => {
    const most = Math.max(allowance.atOnce, 2 * candidate.length);
    const budget = { configurations: Math.min(left, most), mayContinue };
    const { verdict, configurations } = isOver()
      ? { verdict: 'unknown', configurations: 0 }
      : decide(candidate, budget);
    // Every check costs at least 1, so that checkers without configurations also terminate.
    left -= configurations + 1;
    if (verdict === 'unknown') isDecided = false;
    return verdict === 'invalid';
  };
  return { weaken, isInvalid, isOver, isDecided: () => isDecided };
}

/** Weakens every operation as far as the selection stays invalid. */
export function weakenFully(start: Selection, steps: Steps): Selection {
  return weakenOneByOne(weakenByHalves(start, steps), steps);
}

/** A failed operation that cannot be weakened has no effect on the verdict. */
function isSilent(operation: Operation, weaken: Weaken): boolean {
  return operation.outcome === 'fail' && weaken(operation).length === 0;
}

interface Steps {
  readonly weaken: Weaken;
  readonly isInvalid: (history: History) => boolean;
  readonly isOver: () => boolean;
  /** Whether every check so far has had a verdict. */
  readonly isDecided: () => boolean;
}

/** The operations that can still be weakened. */
function strong(selection: Selection, weaken: Weaken): number[] {
  return selection.flatMap((operation, index) =>
    operation !== null && weaken(operation).length > 0 ? [index] : [],
  );
}

function weakenByHalves(start: Selection, { weaken, isInvalid, isOver }: Steps): Selection {
  let current = start;
  for (let size = strong(current, weaken).length >> 1; size > 1; size >>= 1) {
    const indices = strong(current, weaken);
    for (let from = 0; from < indices.length && !isOver(); from += size) {
      const changed = [...current];
      for (const index of indices.slice(from, from + size)) {
        const operation = changed[index] ?? null;
        changed[index] = operation === null ? null : weakest(operation, weaken);
      }
      if (isInvalid(compact(changed))) current = changed;
    }
  }
  return current;
}

function weakenOneByOne(start: Selection, { weaken, isInvalid, isOver }: Steps): Selection {
  let current = start;
  const accept = (changed: Selection): boolean => {
    if (!isInvalid(compact(changed))) return false;
    current = changed;
    return true;
  };
  for (const index of strong(current, weaken)) {
    for (let again = true; again && !isOver();) {
      const operation = current[index] ?? null;
      again =
        operation !== null &&
        weaken(operation).some((weaker) => accept(current.with(index, weaker)));
    }
  }
  return current;
}

/** Removes `info` operations, as long as all other operations stay necessary. */
function dropOptional(start: Selection, { weaken, isInvalid, isOver }: Steps): Selection {
  let current = start;
  const isMinimal = (changed: Selection): boolean =>
    changed.every(
      (operation, index) =>
        operation === null ||
        weaken(operation).every((weaker) => !isInvalid(compact(changed.with(index, weaker)))),
    );
  const optional = (): number[] =>
    current.flatMap((operation, index) => (operation?.outcome === 'info' ? [index] : []));
  for (let size = optional().length; size >= 1; size >>= 1) {
    const indices = optional();
    for (let from = 0; from < indices.length && !isOver(); from += size) {
      const changed = [...current];
      for (const index of indices.slice(from, from + size)) changed[index] = null;
      if (isMinimal(changed)) current = changed;
    }
  }
  return current;
}

/**
 * Restores the writer of every value that a conflicting operation read, because the value would
 * otherwise seem unwritten. It is restored as `info`, which keeps the conflict.
 */
function withWriters(
  core: Selection,
  { history, evidenceOf }: Shrinking,
  { weaken, isInvalid }: Steps,
): Selection {
  const wanted = new Set<string>();
  for (const operation of core) {
    if (operation?.outcome === 'ok') for (const what of evidenceOf(operation).saw) wanted.add(what);
  }
  for (const operation of core) {
    if (operation !== null) for (const what of evidenceOf(operation).left) wanted.delete(what);
  }
  if (wanted.size === 0) return core;
  const full = [...core];
  for (const wantsFailed of [false, true]) {
    for (const [index, operation] of history.entries()) {
      if ((operation.outcome === 'fail') !== wantsFailed) continue;
      const { left } = evidenceOf(operation);
      if (!left.some((what) => wanted.has(what))) continue;
      for (const what of left) wanted.delete(what);
      if (full[index] !== null) continue;
      full[index] = asInfo(operation);
      // It stays failed if the conflict depends on that.
      if (wantsFailed && (isSilent(operation, weaken) || !isInvalid(compact(full)))) {
        full[index] = operation;
      }
    }
  }
  return full;
}

function compact(selection: Selection): History {
  return selection.filter((operation) => operation !== null);
}
