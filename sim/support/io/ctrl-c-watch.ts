/**
 * Notices Ctrl-C during synchronous work, when no listener can run. `breakOnSigint` ends a script
 * at an arbitrary point, so that script is an idle one in another thread.
 */
import { Worker } from 'node:worker_threads';

/** The cells that both threads share. */
const PHASE = 0;
const PRESSED = 1;
const CELLS = 2;

const Phase = { starting: 0, watching: 1, closing: 2, closed: 3 } as const;

/** It watches again after a signal, because `npx` passes the terminal's signal on as a second. */
const WATCHER = `
  const { runInThisContext } = require('node:vm');
  globalThis.cells = require('node:worker_threads').workerData;
  Atomics.compareExchange(cells, ${PHASE}, ${Phase.starting}, ${Phase.watching});
  while (Atomics.load(cells, ${PHASE}) === ${Phase.watching}) {
    try {
      runInThisContext('Atomics.wait(cells, ${PHASE}, ${Phase.watching})', { breakOnSigint: true });
    } catch (error) {
      if (error.code !== 'ERR_SCRIPT_EXECUTION_INTERRUPTED') break;
      Atomics.store(cells, ${PRESSED}, 1);
    }
  }
  Atomics.store(cells, ${PHASE}, ${Phase.closed});
  Atomics.notify(cells, ${PHASE});`;

export class CtrlCWatch {
  private readonly cells = new Int32Array(
    new SharedArrayBuffer(CELLS * Int32Array.BYTES_PER_ELEMENT),
  );

  constructor() {
    const worker = new Worker(WATCHER, {
      eval: true,
      workerData: this.cells,
      execArgv: [],
      env: {},
    });
    // If the thread cannot start, Ctrl-C keeps its usual effect.
    worker.on('error', () => {}).unref();
  }

  get wasPressed(): boolean {
    return Atomics.load(this.cells, PRESSED) === 1;
  }

  /** Gives the signal back to the listeners of the process. */
  close(): void {
    const { cells } = this;
    const phase = Atomics.exchange(cells, PHASE, Phase.closing);
    if (phase === Phase.starting) return;
    Atomics.notify(cells, PHASE);
    if (phase === Phase.watching) Atomics.wait(cells, PHASE, Phase.closing);
    // `breakOnSigint` has replaced Node's handler, which only a first listener installs again.
    const listeners = process.rawListeners('SIGINT') as (() => void)[];
    process.removeAllListeners('SIGINT');
    for (const listener of listeners) process.on('SIGINT', listener);
  }
}
