/** The flags of `schism check`. */
import type { GlobalOptions } from '../terminal/index.ts';

export interface CheckFlags extends GlobalOptions {
  readonly model?: string;
  readonly consistency?: string;
  readonly format?: string;
  readonly initial?: string;
  readonly strict?: boolean;
  readonly json?: boolean;
  /** The path of the HTML report. */
  readonly html?: string;
  readonly configurations?: number;
  /** The CPU time limit for reaching a verdict. */
  readonly seconds?: number;
  readonly quiescentAt?: number;
}
