/** The flags of `schism replay`. */
import type { TrustOptions } from '../terminal/index.ts';

export interface ReplayFlags extends TrustOptions {
  readonly lenient?: boolean;
  readonly json?: boolean;
  /** Stop in the user's file for a debugger. */
  readonly inspect?: boolean;
  /** The event at which. */
  readonly at?: string;
}
