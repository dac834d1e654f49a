/** The flags of `schism search`. */
import type { GlobalOptions, TestFlags } from '../terminal/index.ts';

export interface SearchFlags extends GlobalOptions, TestFlags {
  readonly untilFail?: boolean;
  readonly strategy: string;
  readonly coverage?: boolean;
  /** False with --no-html. */
  readonly html: boolean;
  readonly json?: boolean;
}
