/** Numbered parts of a task on several threads, with the results that one thread would give. */
export { Ahead } from './ahead.ts';
export { FreeCores } from './free-cores.ts';
export { inOrder, type Jobs } from './in-order.ts';
export { defaultJobs, MOST_JOBS, threadsOfMachine, threadTimeMs } from './machine.ts';
export { Pool } from './pool.ts';
export type { Perform, Task } from './task.ts';
