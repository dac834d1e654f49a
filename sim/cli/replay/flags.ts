/** The flags of `schism replay`. */
import type { TrustOptions } from '../terminal/index.ts';

export interface ReplayFlags extends TrustOptions {
  readonly lenient?: boolean;
  readonly json?: boolean;
  /** Pause in the user's code and wait for a debugger. */
  readonly inspect?: boolean;
  /** The index of the event at which to pause. */
  readonly at?: string;
}
