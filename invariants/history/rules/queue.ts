/** Queues whose elements are unique: linearizability in O(n log n), without a search. */
import type { QueueInput, QueueOutput, Value } from '../../../sim/history/index.ts';
import { at, item } from '../arrays.ts';
import { type Contradiction, type Foreseen, type Judgement, show, valueKey } from '../model.ts';

type Operations = readonly Foreseen<QueueInput, QueueOutput>[];

/** An element's passage through the queue. Times are positions in the order of events. */
interface Element {
  readonly value: Value;
  /** Its enqueue, or -1 for an initial element. */
  readonly enqueue: number;
  /** When the enqueue was invoked, and when it returned. */
  readonly called: number;
  readonly entered: number;
  /** Its dequeue or -1, and when that was invoked and returned (Infinity if there is none). */
  dequeue: number;
  leaves: number;
  left: number;
}

interface Queue {
  readonly operations: Operations;
  readonly elements: readonly Element[];
  /** Dequeues that found nothing. */
  readonly empties: readonly number[];
  /** The invocation times of the dequeues with an unknown result. */
  readonly unanswered: readonly number[];
}

/**
 * Henzinger, Sezgin and Vafeiadis (Aspect-oriented linearizability proofs, CONCUR 2013): a history
 * with unique elements is linearizable unless one of these happens:
 * - A dequeue returns an element that is not yet enqueued or is dequeued twice.
 * - An element overtakes an earlier one.
 * - A dequeue finds nothing although the queue is never empty while it runs.
 *
 * A dequeue with an unknown result may take one element at any time after its call. The earliest
 * ones get the elements that must be gone first. Null if an element is enqueued twice.
 */
export function checkQueue(operations: Operations, initial: readonly Value[]): Judgement | null {
  const queue = followElements(operations, initial);
  if (queue === null || 'conflict' in queue) return queue;
  return findOvertaking(queue) ?? findFalseEmpty(queue, true);
}

/** Like `checkQueue` for an unordered queue, in which overtaking is allowed. */
export function checkUnorderedQueue(
  operations: Operations,
  initial: readonly Value[],
): Judgement | null {
  const queue = followElements(operations, initial);
  if (queue === null || 'conflict' in queue) return queue;
  return findFalseEmpty(queue, false);
}

function followElements(
  operations: Operations,
  initial: readonly Value[],
): Queue | Contradiction | null {
  const elements = new Map<unknown, Element>();
  const notDequeued = { dequeue: -1, leaves: Infinity, left: Infinity };
  for (const [index, value] of initial.entries()) {
    const called = index - initial.length;
    elements.set(valueKey(value), { value, enqueue: -1, called, entered: called, ...notDequeued });
  }
  let enqueued = initial.length;
  for (const [enqueue, { input, call, return: entered }] of operations.entries()) {
    if (input.type !== 'enqueue') continue;
    const { value } = input;
    elements.set(valueKey(value), { value, enqueue, called: call, entered, ...notDequeued });
    enqueued += 1;
  }
  if (elements.size < enqueued || elements.has(null)) return null;
  const empties: number[] = [];
  const unanswered: number[] = [];
  for (const [dequeue, { input, output, call, return: left }] of operations.entries()) {
    if (input.type !== 'dequeue') continue;
    if (left === Infinity) unanswered.push(call);
    else if (output === undefined) return null;
    else if (output === null) empties.push(dequeue);
    else {
      const element = elements.get(valueKey(output));
      const wrong = misfit(dequeue, left, element);
      if (wrong !== null || element === undefined) return wrong;
      Object.assign(element, { dequeue, leaves: call, left });
    }
  }
  // An element that may never have been enqueued, and was never dequeued, can be ignored.
  const there = [...elements.values()].filter(
    ({ entered, dequeue }) => entered < Infinity || dequeue >= 0,
  );
  return { operations, elements: there, empties, unanswered: unanswered.sort((a, b) => a - b) };
}

function misfit(dequeue: number, left: number, element?: Element): Contradiction | null {
  if (element === undefined) {
    return {
      conflict: [dequeue],
      because: (label) => [`${label(dequeue)} returned a value that no one enqueued.`],
    };
  }
  const { enqueue, called, dequeue: other } = element;
  const context = enqueue < 0 ? [] : [enqueue];
  if (other >= 0) {
    return {
      conflict: [other, dequeue],
      context,
      because: (label) => [
        `${label(other)} and ${label(dequeue)} both returned a value enqueued once.`,
      ],
    };
  }
  if (left > called) return null;
  return {
    conflict: [dequeue],
    context,
    because: (label) => [`${label(dequeue)} had returned before ${label(enqueue)} was invoked.`],
  };
}

/** Finds an element that was enqueued after another but dequeued before it. */
function findOvertaking({ elements, unanswered }: Queue): Contradiction | null {
  const byEntry = elements.toSorted((a, b) => a.entered - b.entered);
  let next = 0;
  let last: Element | null = null;
  for (const later of elements.toSorted((a, b) => a.called - b.called)) {
    for (; (byEntry[next]?.entered ?? Infinity) < later.called; next += 1) {
      const earlier = item(byEntry, next);
      // A dequeue with an unknown result may have taken it. `findFalseEmpty` checks that.
      if (earlier.dequeue < 0 && unanswered.length > 0) continue;
      if (last === null || earlier.leaves > last.leaves) last = earlier;
    }
    if (last !== null && later.left < last.leaves) return overtaking(last, later);
  }
  return null;
}

function overtaking(earlier: Element, later: Element): Contradiction {
  const known = (operations: readonly number[]): number[] => operations.filter((one) => one >= 0);
  return {
    conflict: known([earlier.enqueue, later.dequeue]),
    context: known([later.enqueue, earlier.dequeue]),
    because(label) {
      const [first, second] = [show(earlier.value), show(later.value)];
      const before =
        earlier.enqueue < 0
          ? `${first} was in the queue from the beginning`
          : `${label(earlier.enqueue)} completed`;
      const entered =
        later.enqueue < 0
          ? `${first} was in the queue before ${second} from the beginning.`
          : `${before} before ${label(later.enqueue)} was invoked.`;
      const left =
        earlier.dequeue < 0
          ? `${label(later.dequeue)} completed, and no one ever dequeued ${first}.`
          : `${label(later.dequeue)} completed before ${label(earlier.dequeue)} was invoked.`;
      return [entered, left, `So ${second} overtook ${first}.`];
    },
  };
}

/**
 * For each empty dequeue, finds the first moment at which the queue can be empty. Then checks that
 * the dequeues with unknown results suffice for all elements that must be gone by then.
 */
function findFalseEmpty(queue: Queue, isOrdered: boolean): Judgement {
  const { operations, elements, empties, unanswered } = queue;
  const untaken = elements.filter(({ dequeue }) => dequeue < 0);
  const taken = elements.filter(({ dequeue }) => dequeue >= 0);
  const moments = emptyMoments(queue, taken, untaken);
  const chosen: number[] = [];
  for (const empty of empties) {
    const { call, return: end } = item(operations, empty);
    const moment = at(moments, call);
    if (moment < end) chosen.push(moment);
    else if (unanswered.length === 0) return falseEmpty(queue, empty);
    else return { conflict: [empty] };
  }
  if (unanswered.length === 0 || !isOrdered) return 'valid';
  const deadlines = deadlinesOf(taken, untaken, chosen);
  const late = deadlines.findIndex(({ time }, place) => (unanswered[place] ?? Infinity) >= time);
  if (late < 0) return 'valid';
  const stuck = deadlines.slice(0, late + 1);
  const latest = stuck.reduce((a, b) => (b.element.entered > a.element.entered ? b : a));
  const conflict = stuck.map(({ element }) => element.enqueue);
  if (latest.by !== null) conflict.push(latest.by.dequeue);
  return { conflict: conflict.filter((operation) => operation >= 0) };
}

/**
 * By event position: the first position from there on after which the queue may be empty. Each
 * element without a known dequeue needs one with an unknown result that has already begun.
 */
function emptyMoments(
  { operations, unanswered }: Queue,
  taken: readonly Element[],
  untaken: readonly Element[],
): Int32Array {
  const ends = operations.map(({ call, return: end }) => (end === Infinity ? call : end));
  const last = ends.reduce((most, end) => Math.max(most, end), 0) + 2;
  const change = new Int32Array(last + 1);
  const surplus = new Int32Array(last + 1);
  const add = (counts: Int32Array, position: number, by: number): void => {
    const place = Math.min(Math.max(position, 0), last);
    counts[place] = at(counts, place) + by;
  };
  for (const { entered, leaves } of taken) {
    // If its enqueue overlaps its dequeue, there is no moment at which it is certainly present.
    if (entered >= leaves) continue;
    add(change, entered, 1);
    add(change, leaves, -1);
  }
  for (const { entered } of untaken) add(surplus, entered, 1);
  for (const call of unanswered) add(surplus, call, -1);
  const moments = new Int32Array(last + 1).fill(last);
  let [there, stuck] = [0, 0];
  const mayBeEmpty = Array.from({ length: last }, (_, position) => {
    there += at(change, position);
    stuck += at(surplus, position);
    return there === 0 && stuck <= 0;
  });
  for (let position = last - 1; position >= 0; position -= 1) {
    moments[position] = mayBeEmpty[position] === true ? position : at(moments, position + 1);
  }
  return moments;
}

interface Deadline {
  readonly element: Element;
  /** The time by which it must have been dequeued. */
  readonly time: number;
  /** The element that must leave after it. Null if an empty dequeue sets the deadline. */
  readonly by: Element | null;
}

/** The elements that must be gone but have no known dequeue, earliest deadline first. */
function deadlinesOf(
  taken: readonly Element[],
  untaken: readonly Element[],
  empty: readonly number[],
): Deadline[] {
  const byCall = taken.toSorted((a, b) => b.called - a.called);
  const moments = empty.toSorted((a, b) => b - a);
  const deadlines: Deadline[] = [];
  let [next, nextMoment] = [0, 0];
  let first: Element | null = null;
  let moment = Infinity;
  for (const element of untaken.toSorted((a, b) => b.entered - a.entered)) {
    for (; (byCall[next]?.called ?? -Infinity) > element.entered; next += 1) {
      const later = item(byCall, next);
      if (first === null || later.left < first.left) first = later;
    }
    for (; (moments[nextMoment] ?? -Infinity) >= element.entered; nextMoment += 1) {
      moment = moments[nextMoment] ?? moment;
    }
    const time = Math.min(first?.left ?? Infinity, moment + 0.5);
    if (time < Infinity) {
      deadlines.push({ element, time, by: (first?.left ?? Infinity) <= time ? first : null });
    }
  }
  return deadlines.sort((a, b) => a.time - b.time);
}

/** Explains an empty dequeue by the fewest elements that together cover its duration. */
function falseEmpty({ operations, elements }: Queue, empty: number): Contradiction {
  const { call, return: end } = item(operations, empty);
  const chain: Element[] = [];
  const rest = elements.toSorted((a, b) => a.entered - b.entered);
  let next = 0;
  for (let time = call; time < end;) {
    let longest: Element | null = null;
    for (; (rest[next]?.entered ?? Infinity) <= time; next += 1) {
      const element = item(rest, next);
      if (element.leaves > (longest?.leaves ?? time)) longest = element;
    }
    if (longest === null) break;
    chain.push(longest);
    time = longest.leaves;
  }
  return {
    conflict: [empty, ...chain.map(({ enqueue }) => enqueue).filter((one) => one >= 0)],
    context: chain.map(({ dequeue }) => dequeue).filter((one) => one >= 0),
    because: (label) => [
      `${label(empty)} found nothing, though the queue was never empty while it ran:`,
      ...chain.map(({ value, enqueue, dequeue }) => {
        const from = enqueue < 0 ? 'the beginning' : `the end of ${label(enqueue)}`;
        const to = dequeue < 0 ? 'on' : `to the call of ${label(dequeue)}`;
        return `${show(value)} from ${from} ${to}.`;
      }),
    ],
  };
}
