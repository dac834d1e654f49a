/**
 * Stops a loop that allocates without end within one turn, before Node aborts. No code of this
 * thread runs during such a loop, so a second thread watches the memory of the process. When it
 * grows within one turn, that thread interrupts the loop through the inspector and calls
 * `inspect`. An interrupt cannot throw into the loop, so it can only say why and end the process.
 */
import { writeSync } from 'node:fs';
import { isMainThread, Worker } from 'node:worker_threads';
import { heap, used, usedAfterCollecting, usedAfterLastTurn } from './heap.ts';
import { asNobody, turn } from '../turn.ts';

const MB = 1024 * 1024;
/** Below the 900 MB at which an array that grows makes Node abort, whatever the heap's limit. */
const MOST_IN_A_TURN = 512 * MB;
/** The growth after which the watcher interrupts. */
const STEP = 64 * MB;
const INCONCLUSIVE = 3;

const WATCHER = `
  const { Session } = require('node:inspector');
  const { workerData: turns } = require('node:worker_threads');
  let [known, last] = [0, 0];
  let isAsking = false;
  setInterval(() => {
    const now = process.memoryUsage.rss();
    const turn = Atomics.load(turns, 0);
    known = turn === last && turn > 0 ? Math.min(known, now) : now;
    last = turn;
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

/** The number of the turn that is running; 0 or negative between turns. */
const turns = new Int32Array(new SharedArrayBuffer(4));

export const turnBegins = (): void => void (turns[0] = (Math.abs(turns[0] as number) % 1e9) + 1);
export const turnEnds = (): void => void (turns[0] = -Math.abs(turns[0] as number));

let isWatched = false;
/** The host may have allocated much since the last turn. */
let usedBeforeSteps = 0;

/** A worker thread needs none: when its heap is full, the main thread repeats its runs. */
export function watchAllocation(): void {
  usedBeforeSteps = used();
  if (isWatched || !isMainThread || !process.features.inspector) return;
  isWatched = true;
  Object.defineProperty(globalThis, Symbol.for('schism.allocation'), { value: inspect });
  new Worker(WATCHER, { eval: true, execArgv: [], workerData: turns })
    .on('error', () => {})
    .unref();
}

function inspect(): void {
  const { current } = turn;
  if (current === null || current.birth.isStandIn === true) return;
  const before = Math.max(usedBeforeSteps, usedAfterLastTurn());
  // A heap that fills over many turns is left to `HeapWatch`, which keeps the trace.
  const most = before + Math.min(MOST_IN_A_TURN, Math.max(heap.most - before, STEP));
  if (asNobody(() => used() <= most || usedAfterCollecting() <= most)) return;
  turn.current = null;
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
