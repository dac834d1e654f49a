/** Reading and validating the input of commands: scenarios, traces and numeric flags. */
export { Mistakes } from './mistakes.ts';
export { jobsOf, milliseconds, MOST_RUNS, wholeNumber } from './numbers.ts';
export { withFaultsFlag } from './faults.ts';
export {
  mistakesIn,
  openEach,
  openSubject,
  scenarioText,
  type Attempt,
  type Usable,
} from './scenario-files.ts';
export { admitCode, readTraceBytes, readTraceFile, unusableTrace } from './trace-file.ts';
