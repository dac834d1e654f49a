/**
 * The rules as the package exports them, with those whose other values are only bugs. No handler
 * reads these: switched.ts has the wrong code that each selects.
 */
import type { RulesOf } from '../../common/index.ts';
import type { Value } from '../messages.ts';
import { paperRules as rightRules } from '../rules.ts';
import type { MultiPaxosState } from '../state.ts';

export const switchRules = {
  /** PMS §3: gaps below the last slot found in phase 1 are filled with no-ops. */
  fillsGaps: true,

  /** PMS §3, end: a new configuration needs phase 1, like the initial one. */
  preparesNewConfigurations: true,

  /**
   * Whether an acceptor discards a proposal once it learns the slot's value. It must not: it keeps
   * its accepted proposals until a snapshot covers them.
   */
  forgetsWhenLearned: false,

  /** A snapshot replaces only the slots that it covers. */
  keepsAcceptedBehindSnapshot: true,

  /** PMS §2.2: an acceptor tells a proposer that its ballot is outdated. */
  answersRejections: true,

  /** PMS §2.5: an acceptor persists its promises before it replies. */
  persistsPromises: true,

  /** PMS §2.5: an acceptor persists its acceptances before it replies. */
  persistsAcceptances: true,

  /** PMS §2.5: a promise is sent only once its write is durable. */
  promiseWaitsForDisk: true,

  /** PMS §2.5: an acceptance is sent only once its write is durable. */
  acceptanceWaitsForDisk: true,

  /** Whether a proposer counts its own acceptances only once they are on disk. */
  ownAnswersWaitForDisk: true,

  /** PMS §2.4: a proposer abandons its ballot when its own acceptor accepts a higher one. */
  yieldsToOwnAcceptor: true,

  /** A lagging learner asks the current leader rather than an earlier node that knew as much. */
  asksCurrentLeader: true,

  /**
   * A chosen change has no effect if another change has replaced the acceptors from which it was
   * computed. A leader cannot prevent that, because a later phase 1 may still find an older change.
   */
  skipsOutdatedChanges: true,

  /** A change is refused if none of the new acceptors could lead. */
  keepsAProposer: true,

  /** A learner takes a snapshot when new acceptors take over, because the old ones may then go. */
  storesHandover: true,

  /** A learner that knows of a change of acceptors tells the proposers that may have missed it. */
  announcesChanges: true,

  /** PML §5.2: an acceptor grants only with something on its disk, by which it knows a restart. */
  writesBeforeGrant: true,

  /**
   * Whether an acceptor that waits after a restart grants the lease to the ballot that it has
   * promised. It must not: its forgotten grant may be for a higher one.
   */
  grantsPromisedAfterRestart: false,

  /**
   * Whether an acceptor that waits after a restart grants the lease to a higher ballot. It must
   * not: that ballot may have won among other acceptors while the forgotten grant runs.
   */
  grantsHigherAfterRestart: false,

  /** A master counts its grants again for new acceptors, whom the old grants do not bind. */
  recountsGrants: true,

  /** A lease ends when a later heartbeat restarts its timer, which would otherwise never end it. */
  endsLeaseOfReusedTimer: true,
};

/** The rules of the correct protocol. Replace one to see what depends on it. */
export const paperRules = {
  ...rightRules,
  ...switchRules,

  /** An accepted value may not be chosen yet, so reads ignore it. */
  dirtyRead: (_state: MultiPaxosState, _key: string): Value | null => null,
};

/** The rules that a caller passes. Those that it leaves out are the papers'. */
export type GivenRules = Partial<RulesOf<typeof paperRules>>;
