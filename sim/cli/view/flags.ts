/** The flags of `schism view`. */
import type { TrustOptions } from '../terminal/index.ts';

export interface ViewFlags extends TrustOptions {
  /** Write a page instead of serving one. */
  readonly story?: boolean;
  readonly html?: string;
  /** False with --no-open. */
  readonly open: boolean;
  readonly port?: string;
  /** List the lessons; with a name: play one. */
  readonly lessons?: boolean | string;
}
