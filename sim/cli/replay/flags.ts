/** The flags of `schism replay`. */
import type { TrustOptions } from '../terminal/index.ts';

export interface ReplayFlags extends TrustOptions {
  /** Accepted only to name the traces of that seed. */
  readonly seed?: string;
  readonly lenient?: boolean;
  readonly json?: boolean;
  /** Pause in the user's code and wait for a debugger. */
  readonly inspect?: boolean;
  readonly prints?: boolean;
  readonly stacks?: boolean;
  /** The node of which to write a core file; true for that of the violation or the event. */
  readonly core?: string | true;
  /** The index of the event at which to pause or look. */
  readonly at?: string;
}
