/** The default number of threads, and a thread's processor time. */
import type { Jobs } from './in-order.ts';

export const MOST_JOBS = 256;

/** A thread that searches takes 100 to 200 MB, more with programs. */
const BYTES_PER_THREAD = 400_000_000;

const TEST_RUNNERS = ['VITEST', 'JEST_WORKER_ID', 'NODE_TEST_CONTEXT', 'MOCHA_WORKER_ID'];

/** One thread per core, limited by memory. Only one inside a test runner, which has its own. */
export function defaultJobs(env: NodeJS.ProcessEnv = process.env): Jobs {
  const isTest = env['NODE_ENV'] === 'test' || TEST_RUNNERS.some((name) => env[name] !== undefined);
  return { threads: isTest ? 1 : threadsOfMachine(), isLazy: true };
}

export function threadsOfMachine(): number {
  const { availableParallelism, totalmem } = process.getBuiltinModule('node:os');
  const memory = Math.min(totalmem(), process.constrainedMemory() || Infinity);
  return Math.ceil(Math.min(MOST_JOBS, availableParallelism(), memory / BYTES_PER_THREAD));
}

/** This thread's processor time. */
export function threadTimeMs(): number {
  const { user, system } = process.threadCpuUsage();
  return (user + system) / 1000;
}
