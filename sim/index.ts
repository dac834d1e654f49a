/** One import for the usual: to test programs, to search a scenario, to judge a history. */
export { check, register } from '../invariants/history/index.ts';
export { search, type Searched, type SearchOptions } from './doors/search.ts';
export { observe } from './programs/observe.ts';
export { simulate } from './simulate/index.ts';
export type { FaultName, ProgramOptions, SimulateOptions, Simulated } from './simulate/index.ts';
