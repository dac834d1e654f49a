/**
 * The rules for reads without a log entry (Ongaro's dissertation, §6.4) and for leases (§6.4.1).
 * `../rules.ts` merges these with the other rules.
 */
import { isContactRecent } from '../contact.ts';
import type { RaftOptions } from '../options.ts';
import { majorityOf } from '../quorum/majority.ts';
import type { RaftState } from '../state.ts';

export const readRules = {
  /** §6.4, 1: the leader must commit an entry in its term first, or its commit index may lag. */
  mayTakeReadIndex: (state: RaftState): boolean =>
    state.log.termAt(state.commitIndex) === state.currentTerm,

  /** §6.4, 3: each read waits for a heartbeat round that started after the read arrived. */
  nextRound: (round: number): number => round + 1,

  /** §6.4, 3: how many servers of a group must acknowledge a round. */
  readQuorum: majorityOf,

  /** §6.4, 3: whether the read's round has been acknowledged. */
  isConfirmed: (round: number, acknowledgedRound: number): boolean => acknowledgedRound >= round,

  /** §6.4, 4: whether the state machine has applied the read index. */
  isApplied: (state: RaftState, readIndex: number): boolean => state.lastApplied >= readIndex,

  /** §6.4.1: the lease duration. No follower votes earlier if clock drift is within the bound. */
  leaseMs: ({ electionTimeoutMinMs, clockBoundMs }: RaftOptions): number =>
    electionTimeoutMinMs - clockBoundMs,

  /** §6.4.1: whether a lease is valid. It starts when the acknowledged heartbeats were sent. */
  leaseRuns: (nowMs: number, confirmedAtMs: number, leaseMs: number): boolean =>
    nowMs >= confirmedAtMs && nowMs - confirmedAtMs < leaseMs,

  /**
   * §6.4.1, §4.2.3: after hearing from a leader, a server grants no votes for the duration of an
   * election timeout.
   */
  keepsPromise: (state: RaftState, nowMs: number): boolean => isContactRecent(state, nowMs),
};
