/**
 * Shows the current activity on standard error whenever a command has been silent for a while. A
 * thread draws it, because most of the work never returns to this thread's event loop.
 */
import type { Worker } from 'node:worker_threads';
import { isActivityShown, onActivity } from './activity.ts';
import { maskSecrets } from './secrets.ts';

/** The cells that both threads share. They and the text change only under `LOCK`. */
const [LOCK, IS_DRAWN, OUTPUTS, IS_PAUSED, LENGTH] = [0, 1, 2, 3, 4];
const IS_OVER = 5;
const MOST_BYTES = 400;
const ERASE = '\r\u001b[2K';
/** The thread costs more than a small run, so it starts only after this long, or when needed. */
const START_MS = 1000;

/**
 * On a terminal it rewrites one line. In a log it adds lines, at most every 2 s and ever more
 * rarely. It is source text, so that the thread loads no file and needs no loader.
 */
const DRAWING = `
const { cells, bytes, columns, since } = require('node:worker_threads').workerData;
const { writeSync } = require('node:fs');
let [outputs, quietSince] = [0, since];
function draw() {
  const now = process.uptime() * 1000;
  if (cells[${OUTPUTS}] !== outputs) [outputs, quietSince] = [cells[${OUTPUTS}], now];
  const gap = columns > 0 ? 500 : Math.min(Math.max(2000, (now - since) / 4), 30000);
  if (cells[${IS_PAUSED}] === 1 || now - quietSince < gap) return;
  const text = Buffer.from(bytes.subarray(0, cells[${LENGTH}])).toString();
  const line = '[' + Math.floor((now - since) / 1000) + ' s] ' + text;
  if (columns > 0) cells[${IS_DRAWN}] = 1;
  else quietSince = now;
  writeSync(2, columns > 0 ? ${JSON.stringify(ERASE)} + line.slice(0, columns - 1) : line + '\\n');
}
const timer = setInterval(() => {
  if (Atomics.load(cells, ${IS_OVER}) === 1) return clearInterval(timer);
  if (Atomics.compareExchange(cells, ${LOCK}, 0, 1) !== 0) return;
  try {
    draw();
  } catch {
    // A full or closed pipe loses only progress.
  }
  Atomics.store(cells, ${LOCK}, 0);
  Atomics.notify(cells, ${LOCK});
}, 100);`;

/** All threads share this clock, and the fake timers of a test leave it alone. */
const uptimeMs = (): number => process.uptime() * 1000;

export class ProgressDisplay {
  private readonly cells = new Int32Array(new SharedArrayBuffer(4 * (IS_OVER + 1)));
  private readonly bytes = new Uint8Array(new SharedArrayBuffer(MOST_BYTES));
  private readonly columns: number;
  private worker: Worker | null = null;
  /** When the command began. The process is older if `npm run sim` had to bundle the sources. */
  private since = 0;
  private timer: NodeJS.Timeout | undefined;

  /** `columns`: the width of the terminal, or 0 for a log. */
  constructor(columns: number) {
    this.columns = columns;
  }

  /** `fallback` is shown while no activity is. */
  begin(fallback: string, isBlocking: boolean): void {
    this.since = uptimeMs();
    const show = (text: string, blocks: boolean) => {
      const line = maskSecrets(text || fallback).replaceAll(/\p{Cc}/gu, ' ');
      this.locked(() => {
        this.cells[LENGTH] = new TextEncoder().encodeInto(line, this.bytes).written;
      });
      if (blocks || uptimeMs() - this.since >= START_MS) this.start();
    };
    onActivity(show);
    show('', isBlocking || this.columns > 0);
    this.timer = setTimeout(() => this.start(), START_MS).unref();
  }

  end(): void {
    onActivity(null);
    clearTimeout(this.timer);
    this.interrupt(() => {}, true);
    Atomics.store(this.cells, IS_OVER, 1);
  }

  /** Erases the line, and then writes. `staysPaused`: nothing is drawn until the next call. */
  interrupt(write: () => void, staysPaused: boolean): void {
    this.locked(() => {
      if (this.cells[IS_DRAWN] === 1) process.stderr.write(ERASE);
      this.cells[IS_DRAWN] = 0;
      this.cells[IS_PAUSED] = Number(staysPaused || this.cells[IS_OVER] === 1);
      Atomics.add(this.cells, OUTPUTS, 1);
      write();
    });
  }

  private locked(action: () => void): void {
    while (Atomics.compareExchange(this.cells, LOCK, 0, 1) !== 0) {
      Atomics.wait(this.cells, LOCK, 1, 100);
    }
    try {
      action();
    } finally {
      Atomics.store(this.cells, LOCK, 0);
    }
  }

  private start(): void {
    if (this.worker !== null) return;
    const { cells, bytes, columns, since } = this;
    const workerData = { cells, bytes, columns, since };
    const threads = process.getBuiltinModule('node:worker_threads');
    // Without NODE_OPTIONS and the flags of this process, it loads none of the user's hooks.
    this.worker = new threads.Worker(DRAWING, { eval: true, execArgv: [], env: {}, workerData });
    // The command goes on without progress.
    this.worker.on('error', () => {}).unref();
  }
}

/** Shows the progress of a library call in plain lines, because its caller owns the terminal. */
export async function withProgress<Result>(
  fallback: string,
  work: () => Promise<Result>,
): Promise<Result> {
  if (process.env['SCHISM_PROGRESS'] === '0' || isActivityShown()) return work();
  const display = new ProgressDisplay(0);
  display.begin(fallback, false);
  try {
    return await work();
  } finally {
    display.end();
  }
}
