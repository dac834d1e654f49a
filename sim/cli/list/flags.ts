/** The flags of `schism list`. */
import type { GlobalOptions } from '../terminal/index.ts';

/** What a scenario can name: all of it is listed when nothing is asked for. */
export const listed = ['protocols', 'scenarios', 'invariants', 'faults', 'mutants'] as const;
export type Listed = (typeof listed)[number] | 'traces';

export interface ListFlags extends GlobalOptions {
  readonly json?: boolean;
}
