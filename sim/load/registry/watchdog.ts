/**
 * Detects user code that never returns. The main thread cannot handle signals then, so a second
 * thread checks whether it is still in the same call, and kills the process if so.
 */
import { calls } from './calls.ts';

/** The time limit of one call, in milliseconds. */
const TIMEOUT_MS = 5000;

const watchdogSource = `
const { workerData: { counter, timeoutMs, module } } = require('node:worker_threads');
const { writeSync } = require('node:fs');
const CHECKS = 10;
let before = 0;
let same = 0;
setInterval(() => {
  const now = Atomics.load(counter, 0);
  same = now % 2 !== 0 && now === before ? same + 1 : 0;
  if (same === CHECKS) {
    writeSync(2, module + ': a function does not return: check for an infinite loop\\n');
    process.kill(process.pid, 'SIGKILL');
  }
  before = now;
}, timeoutMs / CHECKS);
`;

let isWatching = false;

/**
 * Watches calls of user functions until the process exits. Does nothing under a debugger, where a
 * breakpoint may pause a call indefinitely.
 */
export function watchCalls(module: string): void {
  if (isWatching || process.getBuiltinModule('node:inspector').url() !== undefined) return;
  isWatching = true;
  calls.counter = new Int32Array(new SharedArrayBuffer(4));
  const workerData = { counter: calls.counter, timeoutMs: TIMEOUT_MS, module };
  // Loaded lazily, because most commands do not need it.
  const { Worker } = process.getBuiltinModule('node:worker_threads');
  new Worker(watchdogSource, { eval: true, workerData }).unref();
}
