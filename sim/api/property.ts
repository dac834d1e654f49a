/** The public names of `schism/property`. */
export {
  assertFixed,
  historyMatchers,
  plugin,
  reporter,
  reportingTo,
  runMatchers,
  scenarios,
  schedules,
  subject,
} from '../frontends/property/index.ts';
export type {
  ClientOperationsOptions,
  FaultPlansOptions,
  GeneratedScenario,
  PluginOptions,
  ScenariosOptions,
  Schedule,
  ScheduleArbitrary,
  SchedulesOptions,
} from '../frontends/property/index.ts';
export type { ProtocolModule, Subject, SubjectInput } from '../load/run/index.ts';
