/** Whether a cluster makes progress once its faults are over: the monitors, and the check. */
export { spareMonitorsOfAllNodes } from './bare-quorum.ts';
export { checkProgress, passesCheck, type Check } from './check.ts';
export { availableNodes, decidesByQuorum, drawCore } from './core.ts';
export { perform } from './end-faults.ts';
export { checkBehindCut } from './lasting-cut.ts';
export { loseMessages } from './losses.ts';
export {
  checksProgressAfterLies,
  CLUSTER_PROGRESS,
  isClusterCheck,
  isMemberCheck,
  MEMBER_PROGRESS,
  PROGRESS_AFTER_LIES,
} from './members/checks.ts';
export { lastEventOfCheck, sendCommands } from './members/commands.ts';
export { FreshCluster } from './members/confirm.ts';
export { fieldOf, hasLog } from './members/goal.ts';
export { IDLE_PROGRESS, idleMembersCatchUp } from './members/idle.ts';
export { clusterDecides, decidesAfterLies, everyMemberDecides } from './members/monitor.ts';
export { clientsAreServed } from './monitors/clients-served.ts';
export {
  coreMakesProgress,
  highestDecided,
  PROBE_US,
  PROBES,
  PROGRESS,
  showsDecisions,
} from './monitors/core-progress.ts';
export { needsWholePhase, wholePhaseUs } from './monitors/fault-free-phase.ts';
export { excusesStall, LastingFaults } from './monitors/lasting-faults.ts';
export {
  defaultLiveness,
  drawPlan,
  hasIdleCheck,
  isCheckedInPhase,
  promisesQuorum,
  type Plan,
  type Wish,
} from './plan.ts';
export { tolerates, type ProgressScope } from './scope.ts';
export {
  demandOf,
  playCheck,
  seemsStalled,
  writtenDemand,
  type StallCheck,
} from './stall-check.ts';
export { awaitAnswers, awaitOpenChecks } from './waits.ts';
