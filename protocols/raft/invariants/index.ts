/** The invariants of Raft: what every run of the protocol is checked against. */
import type { Invariant } from '../../../sim/engine/index.ts';
import { raftProperties } from '../../../invariants/index.ts';
import { shipped } from './cluster.ts';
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
export const figure3: readonly Invariant[] = raftProperties.map((property) =>
  raftInvariant(property, (world) => property.check(shipped, world)),
);

/** What must hold inside a server; many errors show here first. */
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

/** In the order in which they are asked: the first to find something ends the run. */
export const raftInvariants: readonly Invariant[] = [...figure3, ...internal, liveness];
