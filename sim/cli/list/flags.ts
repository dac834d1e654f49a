/** The flags of `schism list`. */
import type { GlobalOptions } from '../terminal/index.ts';

export const listed = ['protocols', 'scenarios', 'invariants', 'faults', 'mutants'] as const;
export type Listed = (typeof listed)[number];

export interface ListFlags extends GlobalOptions {
  readonly json?: boolean;
}
