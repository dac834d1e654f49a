/** The kinds of faults, and the timelines and plans that inject them. */
export { adversaryOf, createAdversary, hasRandomLiars } from './byzantine/adversary.ts';
export { behaviours, lieAbout, liesAbout } from './byzantine/behaviours.ts';
export { distance, grafts, inPlaceOf, movedBy, positionsOf } from './byzantine/edits/borrow.ts';
export { spoiledVersions, takenOver, withFalseEvidence } from './byzantine/edits/borrow.ts';
export { certificatesIn, claimIn, nestingOf, valueIn } from './byzantine/edits/certificates.ts';
export { withCertificate, withOneMismatch, withOwnClaim } from './byzantine/edits/certificates.ts';
export type { Certificate } from './byzantine/edits/certificates.ts';
export { agreeing, agrees, asOwn, forgeryAgainst } from './byzantine/edits/claims.ts';
export { hasEvidence, movedTo, wordOf } from './byzantine/edits/claims.ts';
export { Proofs, type Proof } from './byzantine/edits/proofs.ts';
export { signedAs, withSignature } from './byzantine/edits/rewrite.ts';
export { omissionsOf } from './byzantine/edits/omissions.ts';
export { unsignedIn } from './byzantine/edits/unsigned.ts';
export { flattened, nested } from './byzantine/flat.ts';
export { anyEdit, EDITS, lieOf } from './byzantine/forge.ts';
export { Forger, formOf, rememberedIn } from './byzantine/forger.ts';
export { Forms } from './byzantine/forms.ts';
export { holdsSignature, isPart, mentions, partsIn } from './byzantine/parts.ts';
export { SeenParts, signatureOf, type Part, type Said } from './byzantine/parts.ts';
export { INVALID_TAG } from './byzantine/signatures.ts';
export { mutableCopy, slotsIn, type Need, type Signer, type Slot } from './byzantine/signing.ts';
export { receiverIn, Trial, type Receiver } from './byzantine/trial.ts';
export { withForgedFields } from './byzantine/forged.ts';
export type { OwnLieContext, OwnLies } from './byzantine/state.ts';
export { isSignature, kindOf, leavesOf, ownName, typeOf, valueAt } from './byzantine/structure.ts';
export { behaviourOf, byzantineFaultsEnd } from './byzantine/format.ts';
export type { Topology } from './cluster-forms.ts';
export { combine } from './combine.ts';
export { awaitCondition, holds, type Wait } from './condition.ts';
export {
  drawDrafts,
  drawKinds,
  drawTimeline,
  entriesAt,
  FAULTY_SHARE,
  hitsOneNode,
  pick,
  programOf,
  replicasOf,
  type Draw,
} from './draw.ts';
export { isLying } from './effects/byzantine.ts';
export { isArming } from './arming.ts';
export { outcomesOfFaults } from './hits.ts';
export { mayHave, targets, type FaultedNodes, type Target } from './targets.ts';
export { kindOfEffect } from './failpoint.ts';
export { activePartitions } from './effects/partitions.ts';
export { decidersOf, isNeededForRecovery, unfitToVote } from './electorate.ts';
export { behaviourNames } from './fault.ts';
export type {
  BehaviourName,
  Condition,
  DiskFault,
  Fault,
  FaultKind,
  LieFault,
  MessageFault,
  NodeRef,
  PartitionFault,
  RequestFault,
  TimelineEntry,
} from './fault.ts';
export { besideFields } from './kinds/byzantine.ts';
export { needs, type Family, type TimedFault, type WrittenStep } from './kinds/row.ts';
export {
  familyOf,
  faultKinds,
  faultText,
  isMiss,
  kindsWith,
  performFault,
  rowOf,
  targetOf,
  verbKinds,
  writableKinds,
  writeFault,
} from './kinds/table.ts';
export { limitsOf, reachesClients, withinLimits, type DrawLimits } from './limits.ts';
export { latestFaultText } from './undoing.ts';
export type { WritableKind } from './kinds/table.ts';
export {
  endsProcess,
  entriesOf,
  faultNames,
  isOnLinks,
  modelNamesOf,
  permits,
  typicalFaultOf,
  withOneSidedBreaks,
  withStalls,
} from './model.ts';
export type { FaultDraft, FaultModel, FaultName } from './model.ts';
export { resolveNodes, shuffled } from './nodes.ts';
export {
  drawPlan,
  ordinaryFaults,
  Plan,
  planParts,
  processParts,
  randomLies,
  randomPartitions,
} from './plan.ts';
export type { PlanConfig, PlannedFault } from './plan.ts';
export { groups } from './reach.ts';
export { scheduleTimed, Timeline, withTimeline } from './timeline.ts';
export { list, ms, verb } from './format.ts';
export { FAST_CLOCK_PPM } from './hindrance.ts';
export { excuseIn, progressOwed } from './owed.ts';
export { isSenderDown } from './within-bounds.ts';
export { sendsOf } from './effects/cut-broadcast.ts';
export type { ExtraFault } from './model.ts';
export { Rng } from './rng.ts';
export { driftBoundOf, FAR_STEP_US } from './drift.ts';
export { latestFault, type Excuse } from './hindrance.ts';
export { isLeaderless, observe } from './nodes.ts';
export { BEYOND_BOUNDS } from './performed.ts';
export { isProbe, probe } from './probe.ts';
export { TOLERANCES, type Tolerance } from './tolerances.ts';
