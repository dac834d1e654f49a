/** The flags of `schism shrink`. */
import type { TrustOptions } from '../terminal/index.ts';

export interface ShrinkFlags extends TrustOptions {
  readonly out?: string;
  readonly shrinkAttempts: string;
  readonly jobs?: string;
  readonly json?: boolean;
}
