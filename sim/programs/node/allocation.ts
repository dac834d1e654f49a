/**
 * Stops a loop that allocates without end within one tick, before Node aborts. No other code of
 * this thread runs during such a loop, so a second thread watches the memory of the process. When
 * it grows within one tick, that thread interrupts the loop through the inspector and calls
 * `inspect`. An interrupt cannot throw into the loop, so it prints the reason and ends the process.
 */
import { writeSync } from 'node:fs';
import { isMainThread, Worker } from 'node:worker_threads';
import { heap, used, usedAfterCollecting, usedAfterLastTick, usedByBuffers } from './heap.ts';
import { asHost, runtime } from './runtime.ts';

const MB = 1024 * 1024;
/** Below 900 MB, at which a growing array makes Node abort whatever the heap's limit is. */
const MAX_PER_TICK = 512 * MB;
/** The growth after which the watcher interrupts. */
const STEP = 64 * MB;
const INCONCLUSIVE = 3;

const WATCHER = `
  const { Session } = require('node:inspector');
  const { workerData: ticks } = require('node:worker_threads');
  let [known, last] = [0, 0];
  let isAsking = false;
  setInterval(() => {
    const now = process.memoryUsage.rss();
    const tick = Atomics.load(ticks, 0);
    known = tick === last && tick > 0 ? Math.min(known, now) : now;
    last = tick;
    if (isAsking || now < known + ${STEP}) return;
    known = now;
    isAsking = true;
    const session = new Session();
    session.connectToMainThread();
    const expression = 'globalThis[Symbol.for("schism.allocation")]()';
    const done = () => {
      session.disconnect();
      isAsking = false;
    };
    session.post('Runtime.evaluate', { expression }, (error) => {
      // The time limit of endless.ts fires once. If it ended only this check, repeat it.
      const isLost = /terminated/.test(error?.message) && Atomics.load(ticks, 0) === tick;
      if (isLost) session.post('Runtime.terminateExecution', done);
      else done();
    });
  }, 25);`;

/** The number of the tick that is running; 0 or negative between ticks. */
const ticks = new Int32Array(new SharedArrayBuffer(4));

export const beginTick = (): void => void (ticks[0] = (Math.abs(ticks[0] as number) % 1e9) + 1);
export const endTick = (): void => void (ticks[0] = -Math.abs(ticks[0] as number));

let isWatched = false;
/** The host may have allocated much since the last tick. */
let usedBeforeSteps = 0;
let buffersBeforeSteps = 0;

/** A worker thread needs no watcher: when its heap is full, the main thread repeats its runs. */
export function watchAllocation(): void {
  usedBeforeSteps = used();
  buffersBeforeSteps = usedByBuffers();
  if (isWatched || !isMainThread || !process.features.inspector) return;
  isWatched = true;
  Object.defineProperty(globalThis, Symbol.for('schism.allocation'), { value: inspect });
  new Worker(WATCHER, { eval: true, execArgv: [], workerData: ticks })
    .on('error', () => {})
    .unref();
}

function inspect(): void {
  const { current } = runtime;
  if (current === null || current.startOptions.isStandIn === true) return;
  const before = Math.max(usedBeforeSteps, usedAfterLastTick());
  const free = heap.most + buffersBeforeSteps - before;
  // A heap that fills over many ticks is left to `HeapWatch`, which keeps the trace.
  const most = before + Math.min(MAX_PER_TICK, Math.max(free, STEP));
  if (asHost(() => used() <= most || usedAfterCollecting() <= most)) return;
  runtime.current = null;
  const limit = Math.round((most - before) / MB);
  writeSync(
    2,
    `inconclusive: at ${Math.round(current.steady)} ms ${current.id} needs more than ${limit} MB ` +
      'of memory without returning to its event loop, the limit for a program: look for a loop ' +
      'that allocates without end\n',
  );
  // Test runners replace `process.exit` by a function that throws.
  (process as unknown as { reallyExit(code: number): never }).reallyExit(INCONCLUSIVE);
}
