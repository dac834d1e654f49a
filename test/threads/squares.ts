/** A task for tests: squares of numbers, with the thread that has computed each. */
import { isMainThread, threadId } from 'node:worker_threads';
import type { Task } from '../../sim/support/threads/index.ts';

export class Refused extends Error {}

export interface Troubles {
  readonly throwsAt?: number;
  readonly workerExitsAt?: number;
  readonly workerCannotOpen?: boolean;
  readonly workerHangs?: 'loading' | 'working';
}

export const task: Task<Troubles, { readonly square: number; readonly thread: number }> = {
  module: 'test/threads/squares.ts',
  open({ throwsAt, workerExitsAt, workerCannotOpen = false, workerHangs }) {
    if (workerHangs === 'loading') hangInWorker();
    if (workerCannotOpen && !isMainThread) throw new Error('not in a worker');
    return (index) => {
      if (workerHangs === 'working') hangInWorker();
      if (index === throwsAt) throw new Refused(`part ${index}`);
      if (index === workerExitsAt && !isMainThread) process.exit(0);
      return { square: index * index, thread: threadId };
    };
  },
};

function hangInWorker(): void {
  if (!isMainThread) Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0);
}
