/** Keeps the lines about a large cluster short. */

/** Thirteen or more names of nodes in a row. */
const LONG_LIST = /\bn\d+(?:(?:, ?| )n\d+\b){12,}(?: and n\d+\b)?/g;
const MOST_RANGES = 8;

/**
 * Writes each long list of nodes as ranges, in its own order: `n96 n1–n48`. It works on finished
 * text, because messages also come from stored traces and from the user's invariants.
 */
export function foldNames(text: string): string {
  return text.replaceAll(LONG_LIST, (names) => {
    const ranges: [from: number, to: number][] = [];
    for (const n of (names.match(/\d+/g) ?? []).map(Number)) {
      const last = ranges.at(-1);
      if (last?.[1] === n - 1) last[1] = n;
      else ranges.push([n, n]);
    }
    const shown = ranges
      .splice(0, MOST_RANGES)
      .map(([a, b]) => (a === b ? `n${a}` : `n${a}–n${b}`));
    const left = ranges.reduce((sum, [from, to]) => sum + to - from + 1, 0);
    return shown.join(/, ?| /.exec(names)?.[0]) + (left === 0 ? '' : ` and ${left} more`);
  });
}
