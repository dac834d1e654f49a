/** The flags of `schism shrink`. */
import type { GlobalOptions } from '../terminal/index.ts';

export interface ShrinkFlags extends GlobalOptions {
  readonly out?: string;
  readonly polish: string;
  readonly jobs?: string;
  readonly json?: boolean;
}
