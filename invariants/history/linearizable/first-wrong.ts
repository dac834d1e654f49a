/** Finds the first wrong answer of a history: the end of its shortest invalid prefix. */
import type { History, Operation } from '../../../sim/history/index.ts';
import { item } from '../arrays.ts';
import type { Model } from '../model.ts';
import type { Budget } from '../result.ts';
import { weakenFor } from '../weaken.ts';
import { type Decision, decide } from './decide.ts';

/** An invalid prefix. It keeps the indices of the history: what it lacks is `absent`. */
export interface Prefix {
  readonly operations: History;
  readonly decision: Decision;
}

/** The checkers skip a failed operation without looking at it. */
export const absent: Operation = {
  client: '',
  input: null,
  outcome: 'fail',
  invokedAt: 0,
  completedAt: null,
};

/** A prefix may take a longer search than the whole history, but not by much. */
const leastConfigurations = 100_000;
const timesOfWhole = 4;

/**
 * Linearizability is closed under prefixes, so bisection would do. But each step checks most of the
 * history, so it first tries the likely time: `suspectedAt`, or where the checker has stopped.
 */
export function shortestPrefix(
  history: History,
  model: Model,
  whole: Decision,
  { suspectedAt, mayContinue }: Pick<Budget, 'mayContinue'> & { suspectedAt: number },
): Prefix {
  const replies = history.filter(({ outcome }) => outcome === 'ok');
  const times = Float64Array.from(new Set(replies.map(endOf))).toSorted((a, b) => a - b);
  const placeOf = (time: number): number => times.findLastIndex((one) => one <= time);
  const effort = timesOfWhole * (history.length + whole.configurations);
  // The reason of a model's own rule is better, and much cheaper, than what a search might add.
  const isRuled = Boolean(whole.conflict?.because);
  const configurations = isRuled ? 0 : Math.max(leastConfigurations, effort);
  let decision = whole;
  let valid = -1;
  let invalid = placeOf(conflictEnd(history, whole));
  const tryPrefix = (place: number): void => {
    if (place <= valid || place >= invalid) return;
    const prefix = until(history, times[place] as number, model);
    const found = decide(prefix, model, { configurations, mayContinue });
    if (found.verdict !== 'invalid' || (isRuled && !found.conflict?.because)) {
      valid = place;
      return;
    }
    decision = found;
    invalid = Math.min(place, placeOf(conflictEnd(prefix, found)));
  };
  const isOpen = (): boolean => invalid - valid > 1 && mayContinue();
  for (let stride = 8; isOpen(); stride *= 8) {
    const isSuspected = placeOf(suspectedAt) <= invalid && suspectedAt < Infinity;
    const likely = isSuspected ? suspectedAt : (decision.deepest ?? Infinity);
    const place = Math.min(invalid, placeOf(likely));
    tryPrefix(place);
    tryPrefix(place - 1);
    tryPrefix(Math.min(valid + stride, (valid + invalid) >> 1));
  }
  return { operations: until(history, times[invalid] ?? Infinity, model), decision };
}

export const endOf = ({ completedAt }: Operation): number => completedAt ?? Infinity;

/** The time of the last reply in conflict, or infinity if that is unknown. */
function conflictEnd(history: History, { conflict }: Decision): number {
  const named = (conflict?.operations ?? []).map((index) => item(history, index));
  const ends = named.map((one) => (one.outcome === 'ok' ? endOf(one) : Infinity));
  return ends.length === 0 ? Infinity : ends.reduce((last, end) => Math.max(last, end));
}

/** What had happened by `time`: operations still open then are weakened. */
function until(history: History, time: number, model: Model): History {
  const weaken = weakenFor(model);
  return history.map((operation) => {
    if (operation.invokedAt > time) return absent;
    const wasOpen = operation.outcome === 'ok' && endOf(operation) > time;
    return wasOpen ? (weaken(operation)[0] ?? absent) : operation;
  });
}
