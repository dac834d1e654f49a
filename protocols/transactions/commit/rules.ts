/**
 * The rules of the papers, one function each. Both protocols are built from them, and a mutant is
 * the same protocol with one rule replaced. GL: Gray and Lamport, Consensus on Transaction Commit,
 * 2006; MLO: Mohan, Lindsay and Obermarck, Transaction Management in R*, 1986; BHG: Bernstein,
 * Hadzilacos and Goodman, Concurrency Control and Recovery in Database Systems, 1987.
 */
import type { RulesOf } from '../../common/index.ts';
import { waitDie, woundWait, type Verdict } from '../locking/deadlocks.ts';
import type { Claim, releaseShared } from '../locking/locks.ts';
import type { CommitEffects, Standing } from './messages.ts';
import type { CommitState, Decision, Transaction } from './state.ts';

/** What an in-doubt participant does when its coordinator stays silent. */
export type Termination = 'wait' | 'commit' | 'abort' | 'pre-commit';

export const twoPhaseRules = {
  /** Skeen 1981: a phase between the votes and the decision, which avoids blocking. */
  preCommits: false as boolean,

  /** Without age-based deadlock prevention, a blocked step simply waits. */
  waits: (_claim: Claim, _blockers: readonly Claim[]): Verdict => ({ dies: false, wounds: [] }),

  /** Rosenkrantz, Stearns and Lewis 1978: the policies that prevent deadlocks by age. */
  byAge: { 'wait-die': waitDie, 'wound-wait': woundWait },

  /** BHG §3.2: a shard that has lost a transaction's locks refuses it, even if it has new ones. */
  refusesLostWork: true,

  /** The same for the own vote of a coordinator, whose shard's refusal may still be in flight. */
  checksOwnWork: true,

  /** GL §3: a participant's vote is on its disk before it sends Prepared. */
  voteWaitsForDisk: true,

  /** The client's response is written with the decision, so a retry is not executed again. */
  logsResponse: true,

  /** An attempt that is backing off has been aborted. Its retry gets a new id. */
  isUnderWay: ({ phase }: Transaction): boolean => phase !== 'backing off',

  /** GL §3: the coordinator may abort as long as it has not decided. */
  mayAbort: (phase: Transaction['phase']): boolean =>
    phase === 'executing' || phase === 'preparing',

  /** MLO §3.2, presumed abort: a commit is forgotten when all participants have acknowledged it. */
  forgets: ({ participants, acknowledged }: Decision): boolean =>
    participants.every((node) => acknowledged.includes(node)),

  /** MLO §3.2: an unknown transaction is presumed aborted, but one in progress is not. */
  presumesAbort: (isInProgress: boolean): boolean => !isInProgress,

  /**
   * Whether a peer's report counts for `patience` ticks, like the coordinator's. Otherwise it
   * counts for one tick, which suffices if no decision rests on a peer's silence.
   */
  keepsStandings: false as boolean,

  /** BHG §7.5: a pre-commit at a restarted peer proves nothing, since others may have aborted. */
  distrustsRestarted: false as boolean,

  /**
   * Whether a peer that has restarted is distrusted only after `patience` ticks, when a silent one
   * would count as failed. Until then, a PreCommit from before its crash may be in flight.
   */
  outwaitsRestarted: true,

  /** BHG §7.4: a participant that has voted yes must not decide alone. */
  terminate: (_own: Standing, _others: readonly Standing[], _isFirst: boolean): Termination =>
    'wait',
} satisfies Record<string, unknown>;

export type PaperRules = RulesOf<typeof twoPhaseRules>;

/** The functions that replaceable.ts lists. */
export interface Replaceable {
  decide(
    rules: CommitRules,
    state: CommitState,
    transaction: Transaction,
    effects: CommitEffects,
  ): void;
  readonly releaseAtVote: typeof releaseShared;
}

/** What a handler is given: the rules above, and the functions of replaceable.ts. */
export interface CommitRules extends PaperRules, Replaceable {}

export const threePhaseRules: PaperRules = {
  ...twoPhaseRules,
  preCommits: true,
  keepsStandings: true,
  distrustsRestarted: true,

  /**
   * BHG §7.5, termination rules: the first responding participant decides. If any is pre-committed,
   * all pre-commit and then commit. If none is, none can have committed.
   */
  terminate(own, others, isFirst) {
    if (!isFirst) return 'wait';
    const all = [own, ...others];
    if (all.every((standing) => standing === 'pre-committed')) return 'commit';
    return all.includes('pre-committed') ? 'pre-commit' : 'abort';
  },
};
