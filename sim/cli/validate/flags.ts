/** The flags of `schism validate`. */
import type { GlobalOptions } from '../terminal/index.ts';

export interface ValidateFlags extends GlobalOptions {
  readonly json?: boolean;
}
