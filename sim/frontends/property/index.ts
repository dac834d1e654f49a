/**
 * fast-check arbitraries for schedules, fault plans, client operations and whole scenarios, and
 * matchers for Vitest.
 */
export { faultPlans, planKinds } from './fault-plans.ts';
export type { FaultPlan, FaultPlansOptions, PlanKind } from './fault-plans.ts';
export { assertFixed } from './fixed.ts';
export { GeneratedScenario } from './generated.ts';
export type { Recording } from '../../pipeline/index.ts';
export { historyMatchers } from './matchers.ts';
export { clientOperations, operationKinds } from './operations.ts';
export type { ClientOperations, ClientOperationsOptions, OperationKind } from './operations.ts';
export { plugin, type PluginOptions } from './plugin.ts';
export { reporter, reportingTo } from './reporter.ts';
export { runMatchers } from './run-matchers.ts';
export { scenarios, type ScenariosOptions } from './scenarios.ts';
export { Schedule } from './schedule.ts';
export { ScheduleArbitrary, schedules, type SchedulesOptions } from './schedules.ts';
export { subject } from './subject.ts';
