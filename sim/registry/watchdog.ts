/**
 * Somebody's own code may never return, and then no signal is heard: the thread is busy. Another
 * thread looks whether it is still in the same call, and ends the process if so.
 */
import { calls } from './calls.ts';

/** Milliseconds that a call may take. */
const PATIENCE = 5000;

const looking = `
const { workerData: { counter, patience, module } } = require('node:worker_threads');
const { writeSync } = require('node:fs');
const LOOKS = 10;
let before = 0;
let same = 0;
setInterval(() => {
  const now = Atomics.load(counter, 0);
  same = now % 2 !== 0 && now === before ? same + 1 : 0;
  if (same === LOOKS) {
    writeSync(2, module + ': a function does not return: is there a loop without an end?\\n');
    process.kill(process.pid, 'SIGKILL');
  }
  before = now;
}, patience / LOOKS);
`;

let isWatching = false;

/**
 * From now on calls of this module's functions are watched, for as long as the process lives. Not
 * under a debugger, where a call takes as long as somebody looks at it.
 */
export function watchCalls(module: string): void {
  if (isWatching || process.getBuiltinModule('node:inspector').url() !== undefined) return;
  isWatching = true;
  calls.counter = new Int32Array(new SharedArrayBuffer(4));
  const workerData = { counter: calls.counter, patience: PATIENCE, module };
  // Loaded only now: most starts do without it.
  const { Worker } = process.getBuiltinModule('node:worker_threads');
  new Worker(looking, { eval: true, workerData }).unref();
}
