/** Bounds on a sum, when some of the operations that change it are concurrent. */
import { item } from '../arrays.ts';

/** An operation that changes a sum. Times are positions in the order of events. */
export interface Change {
  readonly operation: number;
  readonly by: number;
  readonly call: number;
  /** Infinity: it may never have happened. */
  readonly end: number;
}

interface Bounds {
  readonly least: number;
  readonly most: number;
}

/**
 * The range of the total change that a read between `call` and `end` can see. Changes that returned
 * before `call` must count, and those invoked before `end` may.
 */
export function boundsOf(changes: readonly Change[]): (call: number, end: number) => Bounds {
  const ups = changes.filter(({ by }) => by > 0);
  const downs = changes.filter(({ by }) => by < 0);
  const [raised, mayRaise] = [totalsBy(ups, 'end'), totalsBy(ups, 'call')];
  const [lowered, mayLower] = [totalsBy(downs, 'end'), totalsBy(downs, 'call')];
  return (call, end) => ({
    least: raised(call) + mayLower(end),
    most: lowered(call) + mayRaise(end),
  });
}

/** The sum of all changes whose call, or end, comes before a position. */
function totalsBy(changes: readonly Change[], moment: 'call' | 'end'): (at: number) => number {
  const order = changes.toSorted((a, b) => a[moment] - b[moment] || a.operation - b.operation);
  const sums = [0];
  for (const { by } of order) sums.push((sums.at(-1) ?? 0) + by);
  return (position) => {
    let [few, many] = [0, order.length];
    while (few < many) {
      const middle = (few + many) >>> 1;
      if (item(order, middle)[moment] < position) few = middle + 1;
      else many = middle;
    }
    return sums[few] ?? 0;
  };
}
