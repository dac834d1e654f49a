/** The flags of `schism list`. */
import type { GlobalOptions } from '../terminal/index.ts';

/** The categories that `list` prints by default. */
export const listed = ['protocols', 'scenarios', 'invariants', 'faults', 'mutants'] as const;
export type Listed = (typeof listed)[number] | 'lessons' | 'traces';

export interface ListFlags extends GlobalOptions {
  readonly json?: boolean;
}
