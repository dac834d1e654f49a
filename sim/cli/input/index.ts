/** Reading and validating the input of commands: scenarios, traces and numeric flags. */
export { InputError } from './input-error.ts';
export { jobsOf, milliseconds, MOST_RUNS, wholeNumber } from './numbers.ts';
export {
  inputErrorOf,
  openEach,
  openSubject,
  scenarioText,
  type Attempt,
  type Usable,
} from './scenario-files.ts';
export {
  authorizeCode,
  learnOlderSecrets,
  readTraceBytes,
  readTraceFile,
  unusableTrace,
} from './trace-file.ts';
export { readWholeTrace, wholeTraceOf, type Consent } from './whole-run.ts';
export { optionsOf } from './options.ts';
export { onDisk } from './on-disk.ts';
export { parseBounds } from './bounds.ts';
export { nearestTraces } from './nearest-traces.ts';
