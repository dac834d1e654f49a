/**
 * Stops a loop that allocates without end within one turn, before Node aborts. No code of this
 * thread runs during such a loop, so a second thread watches the memory of the process. When it
 * grows fast, that thread interrupts the loop through the inspector and calls `inspect`.
 * An interrupt cannot throw into the loop, so all it can do is say why and end the process.
 */
import { writeSync } from 'node:fs';
import { isMainThread, Worker } from 'node:worker_threads';
import { heap, used, usedAfterCollecting } from './heap.ts';
import { asNobody, turn } from '../turn.ts';

const MB = 1024 * 1024;
/** Below the 900 MB at which an array that grows makes Node abort, whatever the heap's limit. */
const MOST_IN_A_TURN = 512 * MB;
/** The growth after which the watcher interrupts. */
const STEP = 64 * MB;
const INCONCLUSIVE = 3;

const WATCHER = `
  const { Session } = require('node:inspector');
  let known = process.memoryUsage.rss();
  let isAsking = false;
  setInterval(() => {
    const now = process.memoryUsage.rss();
    known = Math.min(known, now);
    if (isAsking || now < known + ${STEP}) return;
    known = now;
    isAsking = true;
    const session = new Session();
    session.connectToMainThread();
    const expression = 'globalThis[Symbol.for("schism.allocation")]()';
    session.post('Runtime.evaluate', { expression }, () => {
      session.disconnect();
      isAsking = false;
    });
  }, 25);`;

let isWatched = false;
/** The turn that the last interrupt met, and the memory in use then. */
let first: { readonly turn: unknown; readonly bytes: number } | null = null;

/** A worker thread needs none: when its heap is full, the main thread repeats its runs. */
export function watchAllocation(): void {
  if (isWatched || !isMainThread || !process.features.inspector) return;
  isWatched = true;
  Object.defineProperty(globalThis, Symbol.for('schism.allocation'), { value: inspect });
  new Worker(WATCHER, { eval: true, execArgv: [] }).on('error', () => {}).unref();
}

function inspect(): void {
  const { current } = turn;
  if (current === null || current.birth.isStandIn === true) return;
  if (first?.turn !== current.world) first = { turn: current.world, bytes: used() };
  // A heap that fills over many turns is left to `HeapWatch`, which keeps the trace.
  const most = first.bytes + Math.min(MOST_IN_A_TURN, Math.max(heap.most - first.bytes, STEP));
  if (asNobody(() => used() <= most || usedAfterCollecting() <= most)) return;
  turn.current = null;
  const limit = Math.round((most - first.bytes) / MB);
  writeSync(
    2,
    `inconclusive: at ${Math.round(current.steady)} ms ${current.id} needs more than ${limit} MB ` +
      'of memory without returning to its event loop, the limit for a program: look for a loop ' +
      'that allocates without end\n',
  );
  // Test runners replace `process.exit` by a function that throws.
  (process as unknown as { reallyExit(code: number): never }).reallyExit(INCONCLUSIVE);
}
