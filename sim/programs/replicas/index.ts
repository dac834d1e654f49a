/** The parts that reports need. `entry.ts` loads the programs' runtime. */
export { replicasDriverOf } from './driver-of.ts';
export { isChange, type Entry } from './journal.ts';
export { entryText } from './text.ts';
export type { ReplicaAdapter } from './types.ts';
