/** A worker thread. It takes its parts itself, so it never waits for the busy main thread. */
import { on } from 'node:events';
import { parentPort, workerData, type MessagePort } from 'node:worker_threads';
import { importOwn } from '../package/index.ts';
import { CLOSED, type Order, type Perform, type Reply } from './task.ts';
import type { Task, WorkerData } from './task.ts';

/** A worker leaves this many parts to the main thread, so that it is done before that arrives. */
const LEAD = 16;
/** For each worker. The main thread may never ask for these parts. */
const MOST_AHEAD = 4 * LEAD;

export function start(): Promise<void> {
  return workerData === undefined ? takeOrders() : workInPool(workerData as WorkerData);
}

async function open(module: string, input: unknown): Promise<Perform<unknown>> {
  const { task } = (await importOwn(module)) as { task: Task<unknown, unknown> };
  return task.open(input);
}

async function workInPool({ module, input, count, next, taken }: WorkerData): Promise<void> {
  const perform = await open(module, input);
  const take = () => Atomics.store(taken, 0, Atomics.add(next, 0, 1));
  const reserved = Atomics.load(taken, 0);
  for (let index = reserved < 0 ? take() : reserved; index < count; index = take()) {
    // oxlint-disable-next-line require-post-message-target-origin -- a thread has no origin
    parentPort?.postMessage(await replyTo(perform, index));
  }
}

async function takeOrders(): Promise<void> {
  for await (const [order] of on(parentPort as MessagePort, 'message')) {
    // The main thread performs every part that has no result, and so meets any real error itself.
    await workAhead(order as Order).catch(() => {});
  }
}

async function workAhead(order: Order): Promise<void> {
  const perform = await open(order.module, order.input);
  for (let index = takeAhead(order); index !== null; index = takeAhead(order)) {
    // oxlint-disable-next-line require-post-message-target-origin -- a thread has no origin
    order.port.postMessage(await replyTo(perform, index));
  }
}

/** Sleeps until there is a part for this worker. Null once the order is closed. */
function takeAhead({ position, next, active, rank }: Order): number | null {
  for (;;) {
    const reached = Atomics.load(position, 0);
    if (reached === CLOSED) return null;
    const workers = Atomics.load(active, 0);
    const free = Atomics.load(next, 0);
    const index = Math.max(free, reached + LEAD);
    if (rank >= workers || index > reached + workers * MOST_AHEAD) {
      Atomics.wait(position, 0, reached);
    } else if (Atomics.compareExchange(next, 0, free, index + 1) === free) {
      return index;
    }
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
