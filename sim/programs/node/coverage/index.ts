/** Notes which error handlers, lines and branches of the user's code have run. */
export { Coverage, type Instrumented } from './coverage.ts';
export { instrument } from './instrument.ts';
export { lcovFolder } from './lcov.ts';
export { installProbes, noteInputKind, withoutCoverage, type Site } from './sites.ts';
