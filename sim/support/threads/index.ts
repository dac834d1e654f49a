/** Numbered parts of a task on several threads, with the results that one thread would give. */
export { inOrder, type Jobs } from './in-order.ts';
export { defaultJobs, MOST_JOBS, threadTimeMs } from './machine.ts';
export { Pool } from './pool.ts';
export type { Perform, Task } from './task.ts';
