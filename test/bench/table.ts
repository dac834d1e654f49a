/** The table that `npm run bench` ends with: each figure beside its goal and its baseline. */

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
