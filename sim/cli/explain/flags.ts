/** The flags of `schism explain`. */
import type { GlobalOptions } from '../terminal/index.ts';

export interface ExplainFlags extends GlobalOptions {
  readonly limit: number;
  readonly json?: boolean;
}
