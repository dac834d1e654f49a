/** The invariants that every Raft run is checked against. */
import type { Invariant } from '../../../sim/engine/index.ts';
import { raftProperties } from '../../../invariants/index.ts';
import { candidacy } from './candidacy.ts';
import { promotesLearner, snapshotSuffices } from './catching-up.ts';
import { shipped } from './cluster.ts';
import { countingWarnings } from './counting.ts';
import { inflightWindow } from './flow.ts';
import { lastingVote } from './lasting-vote.ts';
import { liveness } from './liveness.ts';
import {
  configurationChange,
  jointIsLeft,
  latestConfiguration,
  leaderInConfiguration,
  promotion,
} from './membership.ts';
import { monotonicCommitIndex, monotonicLastApplied, monotonicTerm } from './monotonic.ts';
import { matchBelowNext, matchOnDisk, monotonicMatchIndex } from './progress.ts';
import { stableTerm } from './stable-term.ts';
import { transferOfWholeLog, transferTarget } from './transfer.ts';
import { raftInvariant } from './watch.ts';

/** Figure 3 of the extended paper. */
export const figure3: readonly Invariant[] = raftProperties.map((property) => ({
  ...raftInvariant(property, (world) => property.check(shipped, world)),
  isIndependentOfTime: true,
}));

/** Invariants of a single server's state. Many bugs show up here first. */
export const internal: readonly Invariant[] = [
  monotonicTerm,
  monotonicCommitIndex,
  monotonicLastApplied,
  monotonicMatchIndex,
  matchBelowNext,
  matchOnDisk,
  lastingVote,
  inflightWindow,
  leaderInConfiguration,
  configurationChange,
  latestConfiguration,
  promotion,
  jointIsLeft,
  transferTarget,
  transferOfWholeLog,
  stableTerm,
];

/** In checking order. The first violation ends the run. */
export const raftInvariants: readonly Invariant[] = [...figure3, ...internal, candidacy, liveness];

/** These assume that every server follows the protocol, so one that lies breaks them at once. */
export const ofHonestServers: readonly Invariant[] = [
  ...internal,
  candidacy,
  ...countingWarnings,
  promotesLearner,
  snapshotSuffices,
];
