/** The flags of `schism advise`. */
import type { GlobalOptions } from '../terminal/index.ts';

export interface AdviseFlags extends GlobalOptions {
  readonly json?: boolean;
  readonly rehearse?: boolean;
  readonly seed?: string;
  readonly runs: string;
  /** With commas between them. */
  readonly mutants?: string;
  /** Where a page (.html) or a picture (.svg) goes. */
  readonly report?: string;
}
