/** The table of faults: every kind with its sentence and the code that performs it. */

export { liarsOf, makeLiars } from './byzantine/adversary.ts';
export { behaviours, lieAbout, liesAbout } from './byzantine/behaviours.ts';
export type { OwnLieContext, OwnLies } from './byzantine/liars.ts';
export { leavesOf, valueAt } from './byzantine/structure.ts';
export { combine } from './combine.ts';
export { awaitCondition, holds, type Wait } from './condition.ts';
export { decidersOf } from './electorate.ts';
export { faultText } from './fault-words.ts';
export { behaviourNames } from './fault.ts';
export type {
  Alteration,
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
export { faultKinds, performFault } from './kinds.ts';
export { groups } from './links.ts';
export { shuffled } from './nodes.ts';
export { cutsInForce } from './partition.ts';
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
export { Timeline } from './timeline.ts';
export { list, ms, verb } from './words.ts';
