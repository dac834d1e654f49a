/** The invariants that every Multi-Paxos run is checked against. */
import type { Invariant } from '../../../sim/engine/index.ts';
import { agreement, integrity } from './agreement.ts';
import { monotonicBallot, monotonicPromise, oneLeaderABallot, promiseKept } from './ballots.ts';
import { changeKept } from './change-kept.ts';
import { chosenByQuorum, oneProposalABallot } from './chosen-by-quorum.ts';
import { currentAcceptorsSuffice } from './current-acceptors.ts';
import { learnersCatchUp } from './learners-catch-up.ts';
import { liveness } from './liveness.ts';
import { configurationOfSlot, logPrefix, monotonicDecided } from './log-prefix.ts';
import { campaignsAgain, promiseOnDisk, recoveryComplete } from './phase-one.ts';
import { validity } from './validity.ts';

/** The protocol's guarantees. The other invariants are steps of their proof. */
const promised: readonly Invariant[] = [agreement, validity, logPrefix, changeKept];

/** The safety invariants, in checking order. */
export const safety: readonly Invariant[] = [
  agreement,
  validity,
  integrity,
  chosenByQuorum,
  oneProposalABallot,
  oneLeaderABallot,
  promiseKept,
  monotonicPromise,
  monotonicBallot,
  logPrefix,
  monotonicDecided,
  configurationOfSlot,
  changeKept,
];

export const internal: readonly Invariant[] = safety.filter((one) => !promised.includes(one));

export const multiPaxosInvariants: readonly Invariant[] = [
  ...safety,
  promiseOnDisk,
  recoveryComplete,
  campaignsAgain,
  liveness,
];

/** Further checks of progress, which hold only under the conditions of the protocol's promises. */
export const further: readonly Invariant[] = [currentAcceptorsSuffice, learnersCatchUp];

/** These assume that every node follows the protocol, so one that lies breaks them at once. */
export const ofHonestNodes: readonly Invariant[] = multiPaxosInvariants.filter(
  (one) => ![logPrefix, liveness].includes(one),
);
