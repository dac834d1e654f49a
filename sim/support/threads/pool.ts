/** The worker threads of one task. */
import type { Worker, WorkerOptions } from 'node:worker_threads';
import { entryFile } from '../package/index.ts';
import type { Reply, Task, WorkerData } from './task.ts';

interface Listener<Result> {
  /** Called once for every part that a worker takes, even if the worker dies during it. */
  readonly onReply: (reply: Reply<Result>) => void;
  /** `index` is the worker's unfinished part, or null if it had none. */
  readonly onDeath?: (why: string, index: number | null) => void;
}

export class Pool<Input, Result> {
  private readonly workers: Worker[] = [];
  private readonly data: Omit<WorkerData, 'taken'>;
  private readonly listener: Listener<Result>;

  constructor(task: Task<Input, Result>, input: Input, count: number, listener: Listener<Result>) {
    this.data = { module: task.module, input, count, next: sharedNumber(0) };
    this.listener = listener;
  }

  /** Workers that were started, dead ones included. */
  get size(): number {
    return this.workers.length;
  }

  /** The number of parts that no thread has taken. */
  get left(): number {
    return Math.max(0, this.data.count - Atomics.load(this.data.next, 0));
  }

  /** Takes the next part, or returns null if none is left. */
  take(): number | null {
    const index = Atomics.add(this.data.next, 0, 1);
    return index < this.data.count ? index : null;
  }

  /** Starts a worker. `reserved`: a part from `take` with which it begins. */
  start(reserved: number | null): void {
    const workerData: WorkerData = { ...this.data, taken: sharedNumber(reserved ?? -1) };
    const worker = startWorker({ workerData });
    this.workers.push(worker);
    const { onReply, onDeath } = this.listener;
    let answered = -1;
    let why: string | undefined;
    worker.on('message', (reply: Reply<Result>) => {
      answered = reply.index;
      onReply(reply);
    });
    worker.on('error', (error: unknown) => {
      why = error instanceof Error ? error.message : String(error);
    });
    worker.on('exit', (code) => {
      const index = Atomics.load(workerData.taken, 0);
      if (index >= workerData.count || !this.workers.includes(worker)) return;
      onDeath?.(why ?? `it exited with code ${code}`, index > answered ? index : null);
      if (index > answered) onReply({ index });
    });
  }

  async close(): Promise<void> {
    await Promise.all(this.workers.splice(0).map((worker) => worker.terminate()));
  }
}

/** Without `workerData`, the worker waits for orders. */
export function startWorker(options: WorkerOptions): Worker {
  // Loaded lazily, because short tasks do not need it.
  const threads = process.getBuiltinModule('node:worker_threads');
  const entry = entryFile('sim/support/threads/worker.ts') ?? new URL('boot.mjs', import.meta.url);
  return new threads.Worker(entry, options);
}

export function sharedNumber(value: number): Int32Array {
  return new Int32Array(new SharedArrayBuffer(4)).fill(value);
}
