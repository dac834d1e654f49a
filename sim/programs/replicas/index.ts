/** The parts that reports need. `entry.ts` loads the programs' runtime. */
export { replicasDriverOf } from './invariant.ts';
export type { Entry } from './journal.ts';
export { entryText } from './text.ts';
export type { ReplicaAdapter } from './types.ts';
