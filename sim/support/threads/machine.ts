/** The default number of threads, and a thread's processor time. */
import { readFileSync } from 'node:fs';
import { realMs } from '../io/index.ts';
import type { Jobs } from './in-order.ts';

export const MOST_JOBS = 256;

/** A thread that searches takes 100 to 200 MB, more with programs. */
const BYTES_PER_THREAD = 400_000_000;

const TEST_RUNNERS = ['VITEST', 'JEST_WORKER_ID', 'NODE_TEST_CONTEXT', 'MOCHA_WORKER_ID'];

/** One thread per core, limited by memory. Only one inside a test runner, which has its own. */
export function defaultJobs(env: NodeJS.ProcessEnv = process.env): Jobs {
  const isTest = env['NODE_ENV'] === 'test' || TEST_RUNNERS.some((name) => env[name] !== undefined);
  const { availableParallelism, totalmem } = process.getBuiltinModule('node:os');
  const memory = Math.min(totalmem(), process.constrainedMemory() || Infinity);
  // Node 20 counts the cores of the host, whatever share of them a container may use.
  const [quota = NaN, period = NaN] = numbersIn('/sys/fs/cgroup/cpu.max');
  const limits = [availableParallelism(), quota / period || Infinity, memory / BYTES_PER_THREAD];
  return { threads: isTest ? 1 : Math.ceil(Math.min(MOST_JOBS, ...limits)), isLazy: true };
}

/** This thread's processor time. Falls back to the wall clock if it is not available. */
export function threadTimeMs(): number {
  const usage = (process as { threadCpuUsage?: () => NodeJS.CpuUsage }).threadCpuUsage?.();
  if (usage !== undefined) return (usage.user + usage.system) / 1000;
  // Reading the process's time makes Linux update the thread's.
  process.cpuUsage();
  const [ns = 0] = numbersIn('/proc/thread-self/schedstat');
  return ns > 0 ? ns / 1e6 : realMs();
}

/** Empty if the file does not exist. */
function numbersIn(path: string): number[] {
  try {
    return readFileSync(path, 'ascii').split(' ').map(Number);
  } catch {
    return [];
  }
}
