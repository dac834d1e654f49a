/** Percolator's rules, one function each: Peng and Dabek 2010 (PD). A mutant replaces one. */
import type { RulesOf } from '../../common/index.ts';
import type { Timestamp } from './messages.ts';
import type { Row, RowLock } from './state.ts';

/** The rules of the correct protocol. Replace one to see what depends on it. */
export const paperRules = {
  /** PD §2.2, Prewrite: whether the key has been written since the transaction started. */
  isOutdated: ({ versions }: Row, start: Timestamp): boolean =>
    (versions[versions.length - 1]?.commit ?? 0) > start,

  /** PD §2.2, Get: a lock from before the snapshot may still become a commit before it. */
  hidesSnapshot: (lock: RowLock, at: Timestamp): boolean => lock.start <= at,

  /** PD §2.2, Commit: a commit succeeds only while the primary is still locked. */
  commitNeedsLock: true,

  /** PD §2.2: an old lock may be removed. Its age is negative if the clock has been set back. */
  isExpired: (ageMs: number, ttlMs: number): boolean => Math.abs(ageMs) > ttlMs,

  /** With `isolation: serializable`, a transaction also locks the keys that it only reads. */
  locksReads: true,

  /** After a crash, a retried request asks for the fate of its intent before it runs again. */
  consultsIntent: true,

  /** Only its own primary knows a transaction's fate. The question ends with the intent. */
  asksOwnPrimary: true,

  /** PD §2.3: the oracle persists its reserved range before it issues a timestamp from it. */
  oracleRemembers: true,
} satisfies Record<string, unknown>;

export type PercolatorRules = RulesOf<typeof paperRules>;
