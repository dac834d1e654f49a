/** The order of a history's events as small integers, which the searches work on. */
import type { History } from '../../sim/history/index.ts';
import { at, item } from './arrays.ts';

/** The position of an operation that never returned: after everything. */
export const never = 0x7fffffff;

export interface Timeline {
  /** Operations that did not fail, in the order of invocation: indices into the history. */
  readonly order: Int32Array;
  /** By index into the history: the position of its invocation among all events. */
  readonly call: Int32Array;
  /** By index into the history: the position of its completion; `never` for `info`. */
  readonly return: Int32Array;
}

/**
 * Numbers the events of a history. An operation precedes another exactly when it completed at a
 * smaller time than the other was invoked; so at equal times invocations come first. O(n log n).
 */
export function timelineOf(history: History): Timeline {
  const count = history.length;
  const call = new Int32Array(count);
  const end = new Int32Array(count).fill(never);
  const invokedAt = history.map((operation) => operation.invokedAt);
  const completedAt = history.map((operation) => operation.completedAt ?? Infinity);
  let [called, returned] = [0, 0];
  for (const { outcome } of history) {
    if (outcome !== 'fail') called += 1;
    if (outcome === 'ok') returned += 1;
  }
  // Allocates exact lengths, because a subarray costs more than processing a short history.
  const calls = new Int32Array(called);
  const returns = new Int32Array(returned);
  for (let index = count - 1, toCall = called, toReturn = returned; index >= 0; index -= 1) {
    const { outcome } = item(history, index);
    if (outcome !== 'fail') calls[--toCall] = index;
    if (outcome === 'ok') returns[--toReturn] = index;
  }
  sortByTime(calls, invokedAt);
  sortByTime(returns, completedAt);
  let position = 0;
  let done = 0;
  for (const index of calls) {
    const moment = item(invokedAt, index);
    for (; done < returned && item(completedAt, at(returns, done)) < moment; done += 1) {
      end[at(returns, done)] = position;
      position += 1;
    }
    call[index] = position;
    position += 1;
  }
  for (; done < returned; done += 1) {
    end[at(returns, done)] = position;
    position += 1;
  }
  return { order: calls, call, return: end };
}

/** The average number of moves per entry after which insertion sort is abandoned. */
const mostMoves = 64;

/**
 * Sorts indices by time, then by index. Histories are nearly sorted, because only concurrent
 * operations overtake each other, so insertion sort is almost free.
 */
function sortByTime(order: Int32Array, times: readonly number[]): void {
  let left = mostMoves * order.length;
  for (let i = 1; i < order.length; i += 1) {
    const index = at(order, i);
    const time = item(times, index);
    let place = i;
    for (; place > 0 && item(times, at(order, place - 1)) > time; place -= 1) {
      order[place] = at(order, place - 1);
      left -= 1;
    }
    order[place] = index;
    if (left >= 0) continue;
    order.sort((a, b) => item(times, a) - item(times, b) || a - b);
    return;
  }
}
