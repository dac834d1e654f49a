/** The flags of `schism view`. */
import type { TrustOptions } from '../terminal/index.ts';

export interface ViewFlags extends TrustOptions {
  /** Also build the story of user code, which runs that code. */
  readonly story?: boolean;
  readonly html?: string;
  /** False with --no-open. */
  readonly open: boolean;
  readonly port?: string;
  /** True runs Raft; a name or a module's path, that protocol. */
  readonly live?: true | string;
  /** True lists the lessons; an id, `all`, a file or a folder opens them. */
  readonly lessons?: boolean | string;
  /** Links, or files that hold one each. */
  readonly solution?: readonly string[];
}
