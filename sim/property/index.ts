/**
 * What tests import: schedules, fault plans, client operations and whole scenarios for fast-check,
 * and matchers for vitest.
 */
export { blockCount, blockRange, checkBlocks, checkSeed } from './blocks.ts';
export type { Blocks, Checked } from './blocks.ts';
export { fewer } from './drafted.ts';
export { faultEntry, faultPlans, planKinds } from './fault-plans.ts';
export type { FaultDraft, FaultPlan, FaultPlansOptions, PlanKind } from './fault-plans.ts';
export { GeneratedScenario } from './generated.ts';
export {
  catchOf,
  caughtFaultFree,
  caughtInTime,
  scheduleProblem,
  searchOf,
  shrinkRequestOf,
} from '../pipeline/index.ts';
export type { Catch } from '../pipeline/index.ts';
export { keep, type Kept } from '../pipeline/index.ts';
export { historyMatchers } from './matchers.ts';
export { begin } from '../pipeline/index.ts';
export { clientOperations, operationKinds } from './operations.ts';
export type { ClientOperations, ClientOperationsOptions, OperationKind } from './operations.ts';
export { reporter, reportingTo } from './reporter.ts';
export { runMatchers } from './run-matchers.ts';
export { scenarios, type ScenariosOptions } from './scenarios.ts';
export { Schedule } from './schedule.ts';
export { ScheduleArbitrary, schedules, type SchedulesOptions } from './schedules.ts';
export { knobsIn } from '../pipeline/index.ts';
