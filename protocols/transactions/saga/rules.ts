/** A saga's rules: Garcia-Molina and Salem 1987 (GS). A mutant replaces one. */
import type { RulesOf } from '../../common/index.ts';
import type { LedgerEntry } from './state.ts';

/** The rules of the correct protocol. Replace one to see what depends on it. */
export const paperRules = {
  /** GS §3: a resent step is not executed again. */
  isRepeated: (entry: LedgerEntry | undefined): boolean => entry !== undefined,

  /** GS §2: C_n-1, …, C_1: the last step is compensated first. */
  nextToUndo: (done: readonly number[]): number => done[done.length - 1] ?? -1,

  /** GS §2: a compensation takes back the effect of its step. */
  compensates: true,

  /**
   * GS §2: other transactions run between a step and its compensation. If one has overwritten the
   * key, the compensation changes the value that this later write would restore.
   */
  followsWrites: true,

  /** The same, for a write of null on which appends have built: the list gets its elements back. */
  restoresClearedList: true,

  /** GS §4: after a crash, the sagas that the log shows as unfinished go on. */
  resumes: true,

  /** GS §4: the saga log is on the disk before the next step begins. */
  logWaitsForDisk: true,
} satisfies Record<string, unknown>;

export type SagaRules = RulesOf<typeof paperRules>;
