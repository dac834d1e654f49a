/** What the page of a study shows. */

export interface StudyPage {
  readonly title: string;
  /** The command that repeats the study. */
  readonly command: string;
  /** The file, the runs and Schism's version, below each plot. */
  readonly caption: string;
  /** The text of the file. */
  readonly scenario: string;
  readonly keys: readonly string[];
  readonly points: readonly PlottedPoint[];
  /** The first row has the headings. */
  readonly table: readonly (readonly string[])[];
  readonly notes: readonly string[];
  /** The violations and warnings, as the terminal shows them. */
  readonly verdicts: string;
}

export interface PlottedPoint {
  /** One for each key. */
  readonly labels: readonly (string | number)[];
  /** Their places on a numeric axis. Null for what is neither a number nor a duration. */
  readonly positions: readonly (number | null)[];
  readonly figures: readonly PlottedFigure[];
  readonly latency: readonly Quantile[];
  readonly failover: readonly Quantile[];
}

interface PlottedFigure {
  readonly title: string;
  /** Null if no run has the figure. */
  readonly value: number | null;
  readonly low: number | null;
  readonly high: number | null;
  /** Its cell of the table. */
  readonly text: string;
}

/** This share of the samples took at most `ms`. */
export interface Quantile {
  readonly share: number;
  readonly ms: number;
}
