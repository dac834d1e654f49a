/** `simulate` and `search`: a whole search as one line of a test. */
export type { FaultName } from '../../faults/index.ts';
export type { ComposeOptions } from './compose.ts';
export type { Faults, ProgramOptions, SimulateOptions } from './options.ts';
export { program, type Program } from './program.ts';
export type { SharedOptions } from './signatures.ts';
export { search } from './search.ts';
export type { Searched, SearchOptions } from './searched.ts';
export { simulate } from './simulate.ts';
export type { Covered } from '../../evidence/index.ts';
export type { ClientTools, FinalTools } from '../../programs/cluster/index.ts';
export { SimulationError } from './error.ts';
export { seedOfFailure } from './failure.ts';
export { ClientSource } from './client-source.ts';
export { openPrograms, testPrograms, type Passed, type Simulated } from './simulated.ts';
