/** The flags of `schism check`. */
import type { GlobalOptions } from '../terminal/index.ts';

export interface CheckFlags extends GlobalOptions {
  readonly model?: string;
  readonly consistency?: string;
  readonly format?: string;
  readonly initial?: string;
  readonly json?: boolean;
  /** Where the page with the counterexample goes. */
  readonly page?: string;
  readonly configurations?: number;
  /** CPU time for finding a verdict. */
  readonly seconds?: number;
  readonly quiescentAt?: number;
}
