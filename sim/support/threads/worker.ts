/** A worker thread. It takes its parts itself, so it never waits for the busy main thread. */
import { parentPort, workerData } from 'node:worker_threads';
import { importOwn } from '../package/index.ts';
import type { Perform, Reply, Task, WorkerData } from './task.ts';

export async function start(): Promise<void> {
  const { module, input, count, next, taken } = workerData as WorkerData;
  const { task } = (await importOwn(module)) as { task: Task<unknown, unknown> };
  const perform = await task.open(input);

  const take = () => Atomics.store(taken, 0, Atomics.add(next, 0, 1));
  const reserved = Atomics.load(taken, 0);
  for (let index = reserved < 0 ? take() : reserved; index < count; index = take()) {
    // oxlint-disable-next-line require-post-message-target-origin -- a thread has no origin
    parentPort?.postMessage(await replyTo(perform, index));
  }
}

async function replyTo(perform: Perform<unknown>, index: number): Promise<Reply<unknown>> {
  try {
    return { index, result: await perform(index, () => {}) };
  } catch {
    // A copy of an error loses its class. The main thread repeats the part and gets the real one.
    return { index };
  }
}
