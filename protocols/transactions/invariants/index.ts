/** The invariants of atomic commit. Isolation is checked on client histories (history/…). */
import type { Invariant } from '../../../sim/engine/index.ts';
import { atomicity } from './atomicity.ts';
import { decisionIsDurable } from './decision-is-durable.ts';
import { locksExclude } from './locks.ts';
import { commitProgress } from './progress/commit.ts';
import { validity } from './validity.ts';
import { voteCoversWork } from './vote-covers-work.ts';
import { doubtEnds, noDeadlock, nonBlocking } from './waiting.ts';

/** In checking order. The first violation ends the run. */
export const twoPhaseInvariants: readonly Invariant[] = [
  atomicity,
  validity,
  decisionIsDurable,
  locksExclude,
  voteCoversWork,
];

/** Three-phase commit is also non-blocking, but loses atomicity in a partition. */
export const threePhaseInvariants: readonly Invariant[] = [
  atomicity,
  validity,
  locksExclude,
  nonBlocking,
  voteCoversWork,
];

/**
 * Invariants that are checked on request. Two-phase commit blocks, deadlocks end only with a
 * policy, and doubt ends only if no partition remains.
 */
export const twoPhaseWeaknesses: readonly Invariant[] = [
  nonBlocking,
  doubtEnds,
  noDeadlock,
  commitProgress,
];
export const threePhaseWeaknesses: readonly Invariant[] = [doubtEnds, noDeadlock, commitProgress];
