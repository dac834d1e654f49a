/** Delta debugging (Zeller and Hildebrandt, 2002): the order in which a list loses its ranges. */

/** The `size` items before `end`, or all before it if there are fewer. */
export interface Range {
  /** A caller that has dealt with earlier ranges too lowers this to the end of the last of them. */
  end: number;
  readonly size: number;
}

interface List {
  /** Read again after each range, which the caller may have removed. */
  length(): number;
  isOver(): boolean;
  /** Repeats the last round until it removes nothing, so that no single item can be removed. */
  readonly untilMinimal?: boolean;
  /** Called before the ranges get smaller. It may change the list. */
  readonly betweenRounds?: () => void;
}

/**
 * Yields ranges to try to remove: half of the list, then a quarter, and finally each item. It works
 * backwards, so the snapshots before a candidate stay valid. (In measurements, other orders gave
 * runs of the same length.)
 */
export function* rangesToRemove(list: List): Generator<Range, void> {
  for (let size = Math.ceil(list.length() / 2); size >= 1;) {
    const before = list.length();
    for (const range = { end: before, size }; range.end > 0;) {
      if (list.isOver()) return;
      yield range;
      range.end = Math.min(range.end - size, list.length());
    }
    if (size === 1 && (list.untilMinimal !== true || list.length() === before)) return;
    list.betweenRounds?.();
    size = Math.ceil(Math.min(size, Math.max(1, list.length())) / 2);
  }
}
