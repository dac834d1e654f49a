/** Delta debugging (Zeller and Hildebrandt, 2002): a list loses ever smaller ranges. */
import type { Work } from '../../engine/index.ts';
import type { Budget } from './budget.ts';

/** From `start` up to, but without, `end`. */
type Range = readonly [start: number, end: number];

interface List<Result> {
  readonly length: () => number;
  /** Tries the list without a range. */
  readonly probe: (range: Range) => Work<Result | null>;
  /** Removes the range whose probe has had this result. */
  readonly adopt: (result: Result) => void;
  readonly isOver: () => boolean;
  /** Repeats the last round until it removes nothing, so that no single item can be removed. */
  readonly untilMinimal?: boolean;
  /** Called before the ranges get smaller. It may change the list. */
  readonly betweenRounds?: () => void;
}

/**
 * Tries to remove half of the list, then a quarter, and finally each item. It works backwards, so
 * the snapshots before a candidate stay valid. (In measurements, other orders gave runs of the same
 * length.)
 */
export function* removeRanges<Result>(budget: Budget, list: List<Result>): Work<void> {
  /** The ranges that are known to be needed. The last round would try some of them again. */
  const needed = new Set<string>();
  let isStopped = false as boolean;
  const isOver = (): boolean => (isStopped ||= list.isOver());
  for (let size = Math.ceil(list.length() / 2); size >= 1;) {
    const before = list.length();
    for (let end = before; end > 0;) {
      const ranges = rangesBefore(end, size).filter((range) => !needed.has(range.join()));
      const gone = yield* budget.first(ranges, list.probe, isOver);
      if (isStopped) return;
      if (gone === null) {
        if (list.untilMinimal === true) for (const range of ranges) needed.add(range.join());
        break;
      }
      list.adopt(gone.result);
      needed.clear();
      end = Math.min(gone.item[0], list.length());
    }
    if (size === 1 && (list.untilMinimal !== true || list.length() === before)) return;
    list.betweenRounds?.();
    size = Math.ceil(Math.min(size, Math.max(1, list.length())) / 2);
  }
}

function rangesBefore(last: number, size: number): Range[] {
  const ranges: Range[] = [];
  for (let end = last; end > 0; end -= size) ranges.push([Math.max(0, end - size), end]);
  return ranges;
}
