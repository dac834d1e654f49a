/** What commands read and check: scenarios, traces, the numbers of flags. */
export { Mistakes } from './mistakes.ts';
export { jobsOf, milliseconds, wholeNumber } from './numbers.ts';
export { reopen, sourceOf, type SubjectSource } from '../../pipeline/index.ts';
export { mistakesIn, openEach, scenarioText, type Attempt, type Usable } from './scenario-files.ts';
export { readTraceBytes, readTraceFile, unusableTrace } from './trace-file.ts';
