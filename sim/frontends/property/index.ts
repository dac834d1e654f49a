/** fast-check arbitraries for schedules and whole scenarios, and matchers for Vitest. */
export type { FaultPlansOptions } from './fault-plans.ts';
export { assertFixed } from './fixed.ts';
export { GeneratedScenario } from './generated.ts';
export { historyMatchers } from './matchers.ts';
export type { ClientOperationsOptions } from './operations.ts';
export { plugin } from './plugin.ts';
export type { PluginOptions } from './options.ts';
export { reporter, reportingTo } from './reporter.ts';
export { runMatchers } from './run-matchers.ts';
export { scenarios, type ScenariosOptions } from './scenarios.ts';
export { Schedule } from './schedule.ts';
export { schedules, type ScheduleArbitrary, type SchedulesOptions } from './schedules.ts';
export { subject } from './subject.ts';
