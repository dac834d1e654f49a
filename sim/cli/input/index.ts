/** What commands read and check: scenarios, traces, the numbers of flags. */
export { Mistakes } from './mistakes.ts';
export { milliseconds, wholeNumber } from './numbers.ts';
export { mistakesIn, openEach, scenarioText, type Attempt, type Usable } from './scenario-files.ts';
export { readTraceFile } from './trace-file.ts';
