/** The flags of `schism advise`. */
import type { GlobalOptions } from '../terminal/index.ts';

export interface AdviseFlags extends GlobalOptions {
  readonly json?: boolean;
  readonly simulate?: boolean;
  readonly seed?: string;
  readonly runs: string;
  /** Comma-separated ids. */
  readonly mutants?: string;
  /** The path of the HTML or SVG report. */
  readonly report?: string;
}
