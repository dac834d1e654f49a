/** Counters: bounds on the sums that reads can return, and a decision for equal increments. */
import type { CounterInput, CounterOutput } from '../../../sim/history/index.ts';
import { item } from '../arrays.ts';
import type { Contradiction, Foreseen, Judgement } from '../model.ts';
import { type Change, boundsOf } from './sums.ts';

/** An operation as numbers. A read adds 0. */
interface Count {
  readonly by: number;
  /** The sum that it returned. */
  readonly reported: number | undefined;
  readonly call: number;
  readonly return: number;
}

type Operations = readonly Count[];

/** Null when the numbers are too large to be added without a bigint. */
export function countsOf(
  operations: readonly Foreseen<CounterInput, CounterOutput>[],
): Operations | null {
  let most = 0;
  const counts: Count[] = [];
  for (const { input, output, call, return: end } of operations) {
    const by = input.type === 'add' ? input.by : 0;
    if (typeof by === 'bigint' || typeof output === 'bigint') return null;
    most += Math.abs(by);
    counts.push({ by, reported: output ?? undefined, call, return: end });
  }
  return most < Number.MAX_SAFE_INTEGER / 4 ? counts : null;
}

/** A returned sum, minus what the operation itself added. */
interface Reading {
  readonly operation: number;
  readonly call: number;
  readonly end: number;
  readonly sum: number;
  readonly own: number;
}

/**
 * First checks that each sum lies between the certain and the possible adds. If all adds are equal,
 * a greedy pass then decides in O(n log n). Otherwise a search is needed.
 */
export function checkCounter(
  history: readonly Foreseen<CounterInput, CounterOutput>[],
  initial: number | bigint,
): Judgement | null {
  const operations = countsOf(history);
  if (operations === null || typeof initial === 'bigint') return null;
  const readings = operations.flatMap(({ by: own, reported, call, return: end }, operation) =>
    reported === undefined || end === Infinity
      ? []
      : [{ operation, call, end, sum: reported - own, own }],
  );
  const wrong = outOfBounds(operations, readings, initial);
  if (wrong !== null) return wrong;
  const steps = new Set(operations.map(({ by }) => by));
  steps.delete(0);
  const isReported = readings.some(({ own }) => own !== 0);
  const [step = 1] = steps;
  if (steps.size > 1 || isReported) return null;
  const late = inEqualSteps(operations, readings, initial, step);
  return late === null ? 'valid' : { conflict: [late] };
}

/** The first sum outside the range that was possible at its time. */
function outOfBounds(
  operations: Operations,
  readings: readonly Reading[],
  initial: number,
): Contradiction | null {
  const adds = operations.flatMap(({ by, call, return: end }, operation) =>
    by === 0 ? [] : [{ operation, by, call, end }],
  );
  const boundsBetween = boundsOf(adds);
  for (const reading of readings) {
    const { call, end, sum, own } = reading;
    const bounds = boundsBetween(call, end);
    const least = initial + bounds.least - Math.min(own, 0);
    const most = initial + bounds.most - Math.max(own, 0);
    if (sum < least) return tooFar(reading, adds, { initial, bound: least, isLow: true });
    if (sum > most) return tooFar(reading, adds, { initial, bound: most, isLow: false });
  }
  return null;
}

/** Explains a sum that is out of range, with as few of the largest certain adds as needed. */
function tooFar(
  { operation, call, end, sum, own }: Reading,
  adds: readonly Change[],
  { initial, bound, isLow }: { initial: number; bound: number; isLow: boolean },
): Contradiction {
  const sign = isLow ? 1 : -1;
  const others = adds.filter((add) => add.operation !== operation);
  const certain = others.filter((add) => add.end < call && add.by * sign > 0);
  const possible = others.filter((add) => add.call < end && add.by * sign < 0);
  certain.sort((a, b) => (b.by - a.by) * sign);
  let reached = possible.reduce((total, { by }) => total + by, initial);
  const needed: number[] = [];
  for (const add of certain) {
    if ((reached - sum) * sign > 0) break;
    reached += add.by;
    needed.push(add.operation);
  }
  const before = certain.reduce((total, { by }) => total + by, 0);
  const after = possible.reduce((total, { by }) => total + by, 0);
  return {
    conflict: [operation, ...needed],
    context: possible.map((add) => add.operation),
    because(label) {
      const [done, undone] = isLow ? ['added', 'subtracted'] : ['subtracted', 'added'];
      return [
        `${label(operation)} cannot be ${isLow ? 'less' : 'more'} than ${bound + own}.`,
        `The counter began at ${initial}; before the call, ${Math.abs(before)} had been ${done} ` +
          `in all, and by the time it returned at most ${Math.abs(after)} ${undone}.`,
      ];
    },
  };
}

/**
 * Equal adds are interchangeable, so the one that returns first is taken first, and only when a
 * read or its own return requires it. The sum is then always the lowest possible, so a read of a
 * lower sum is impossible. Returns the first such read, or null.
 */
function inEqualSteps(
  operations: Operations,
  readings: readonly Reading[],
  initial: number,
  step: number,
): number | null {
  const counts = new Map(readings.map(({ operation, sum }) => [operation, (sum - initial) / step]));
  /** The return times of the adds that have been invoked but not taken, in order. */
  const open: number[] = [];
  const placeOf = (end: number): number => {
    const place = open.findLastIndex((other) => other < end);
    return place + 1;
  };
  const waiting = new Map<number, Set<number>>();
  let taken = 0;
  const take = (place: number): void => {
    open.splice(place, 1);
    taken += 1;
    waiting.delete(taken);
  };
  for (const { at, operation, isCall } of eventsOf(operations)) {
    const { by, return: end } = item(operations, operation);
    const count = counts.get(operation);
    if (by !== 0) {
      if (isCall) open.splice(placeOf(end), 0, end);
      else if (open[placeOf(at)] === at) take(placeOf(at));
    } else if (count !== undefined && isCall) {
      if (count < taken || !Number.isInteger(count)) return operation;
      const others = waiting.get(count) ?? new Set<number>();
      if (count > taken) waiting.set(count, others.add(operation));
    } else if (count !== undefined && waiting.get(count)?.has(operation) === true) {
      const missing = count - taken;
      if (missing > open.length) return operation;
      for (let more = 0; more < missing; more += 1) take(0);
    }
  }
  return null;
}

function eventsOf(
  operations: Operations,
): { readonly at: number; readonly operation: number; readonly isCall: boolean }[] {
  return operations
    .flatMap(({ call, return: end }, operation) => [
      { at: call, operation, isCall: true },
      ...(end < Infinity ? [{ at: end, operation, isCall: false }] : []),
    ])
    .sort((a, b) => a.at - b.at);
}
