/** The invariants that every PBFT run is checked against. */
import type { Invariant } from '../../../sim/engine/index.ts';
import { acceptanceRules } from './acceptance.ts';
import { agreement, executedOnce, executedPrefix, validity } from './agreement.ts';
import { replicasCatchUp, restartPrepares } from './catch-up.ts';
import {
  certificateKept,
  committedIsPrepared,
  onePrePrepare,
  preparedUnique,
  withinWatermarks,
} from './certificates.ts';
import { checkpointAgreement, stableCheckpoint } from './checkpoints.ts';
import { liveness } from './liveness.ts';
import { everyClientServed } from './served.ts';
import { believedIsPrepared, tentativeJustified } from './tentative.ts';
import { newViewJustified, viewChangeComplete } from './views.ts';

/** The protocol's guarantees about all correct replicas. */
const promised: readonly Invariant[] = [agreement, validity, executedOnce, checkpointAgreement];

/** Internal invariants. Many bugs show up here first. */
export const internal: readonly Invariant[] = [
  executedPrefix,
  preparedUnique,
  committedIsPrepared,
  certificateKept,
  onePrePrepare,
  withinWatermarks,
  stableCheckpoint,
  newViewJustified,
  viewChangeComplete,
  tentativeJustified,
  believedIsPrepared,
];

/** They hold only under the conditions of the protocol's promises. */
export const further: readonly Invariant[] = [everyClientServed, replicasCatchUp, restartPrepares];

/** In checking order. The first violation ends the run. */
export const pbftInvariants: readonly Invariant[] = [
  ...promised,
  ...internal,
  ...acceptanceRules,
  liveness,
];
