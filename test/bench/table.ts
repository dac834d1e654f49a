/** The final table of `npm run bench`: each figure with its goal and its baseline. */

/** A bench adds rows to the table by returning them in its field `goals`. */
export interface Row {
  /** What is measured, with its unit. */
  readonly what: string;
  readonly measured: number;
  readonly goal: { readonly atLeast: number } | { readonly atMost: number };
  /** Something to compare with, measured in the same run, with its figure. */
  readonly baseline: string;
  /** A figure of another tool, with its name; not measured in this run. */
  readonly peer?: string;
  /** What limits the figure, and the profile that shows it. Printed when the goal is missed. */
  readonly limit?: string;
}

/** The rows as a Markdown table, then what limits each figure that misses its goal. */
export function tableOf(rows: readonly Row[]): string {
  const head = ['what', 'measured', 'goal', 'met', 'baseline, same run', 'peer, not of this run'];
  const cells = rows.map((row) => {
    const { what, measured, goal, baseline, peer = '' } = row;
    const wanted = 'atLeast' in goal ? `≥ ${figure(goal.atLeast)}` : `≤ ${figure(goal.atMost)}`;
    return [what, figure(measured), wanted, isMet(row) ? 'yes' : 'NO', baseline, peer];
  });
  const lines = markdownTable(head, cells);
  const limits = rows
    .filter((row) => !isMet(row))
    .map(({ what, limit = 'no limit is known; take a profile' }) => `- ${what}: ${limit}`);
  return [...lines, ...(limits.length === 0 ? [] : ['', 'Missed:', ...limits])].join('\n');
}

export function markdownTable(head: string[], cells: readonly string[][]): string[] {
  const widths = head.map((_, i) => Math.max(...[head, ...cells].map((of) => of[i]?.length ?? 0)));
  return [head, widths.map((width) => '-'.repeat(width)), ...cells].map(
    (line) => `| ${line.map((cell, i) => cell.padEnd(widths[i] ?? 0)).join(' | ')} |`,
  );
}

/** Three significant digits. */
export function figure(value: number): string {
  return value.toLocaleString('en', { maximumSignificantDigits: 3 });
}

export function median(numbers: readonly number[]): number {
  const sorted = numbers.toSorted((a, b) => a - b);
  const middle = (sorted.length - 1) / 2;
  return ((sorted[Math.floor(middle)] ?? NaN) + (sorted[Math.ceil(middle)] ?? NaN)) / 2;
}

function isMet({ measured, goal }: Row): boolean {
  return 'atLeast' in goal ? measured >= goal.atLeast : measured <= goal.atMost;
}
