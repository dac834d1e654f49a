/**
 * Lets workers perform the parts that a synchronous caller will probably ask for. The caller never
 * waits: it performs a part itself unless the result is there. So a worker that is slow, hangs or
 * dies loses nothing.
 */
import type { MessagePort, Worker } from 'node:worker_threads';
import { sharedNumber, startWorker } from './pool.ts';
import { CLOSED, type Order, type Reply, type Task } from './task.ts';

/** Just below the stack of a main thread, so that what overflows there overflows here too. */
const STACK_MB = 1;

/** They keep their compiled code for later tasks. One that has died is not replaced. */
const kept: Worker[] = [];
/** The workers serve one task at a time. */
let served: { close(): void } | undefined;

export class Ahead<Input, Result> {
  private readonly order: Omit<Order, 'rank' | 'port'>;
  /** One for each worker that has got the order. */
  private readonly ports: MessagePort[] = [];
  private readonly ready = new Map<number, Result>();

  /** The workers that earlier tasks have started. */
  static get keptWorkers(): number {
    return kept.length;
  }

  /** Each worker performs its parts in ascending order. */
  constructor(task: Task<Input, Result>, input: Input) {
    this.order = {
      module: task.module,
      input,
      position: sharedNumber(0),
      next: sharedNumber(0),
      active: sharedNumber(0),
    };
  }

  get workers(): number {
    return Atomics.load(this.order.active, 0);
  }

  get isClosed(): boolean {
    return Atomics.load(this.order.position, 0) === CLOSED;
  }

  /** Sets how many workers work. It takes them from any other task, and closes that. */
  employ(workers: number): void {
    if (this.isClosed || workers === this.workers) return;
    if (served !== this) served?.close();
    // oxlint-disable-next-line typescript/no-this-alias -- it is compared and closed later
    served = this;
    Atomics.store(this.order.active, 0, workers);
    try {
      while (this.ports.length < workers) this.addWorker();
    } catch {
      // Node's permissions may forbid threads, or the input may have a function.
      this.close();
    }
  }

  /** The result of a part, if a worker has it. The caller is done with all earlier parts. */
  resultOf(index: number): Result | undefined {
    if (this.isClosed) return undefined;
    this.moveTo(index);
    for (const port of this.ports) this.receive(port, index);
    const result = this.ready.get(index);
    this.ready.delete(index);
    return result;
  }

  close(): void {
    this.moveTo(CLOSED);
    for (const port of this.ports.splice(0)) port.close();
    this.ready.clear();
  }

  private moveTo(position: number): void {
    Atomics.store(this.order.position, 0, position);
    Atomics.notify(this.order.position, 0);
  }

  private receive(port: MessagePort, least: number): void {
    const { receiveMessageOnPort } = process.getBuiltinModule('node:worker_threads');
    for (let got = receiveMessageOnPort(port); got; got = receiveMessageOnPort(port)) {
      const reply = got.message as Reply<Result>;
      if ('result' in reply && reply.index >= least) this.ready.set(reply.index, reply.result);
    }
  }

  private addWorker(): void {
    const { MessageChannel } = process.getBuiltinModule('node:worker_threads');
    const rank = this.ports.length;
    const worker = (kept[rank] ??= startKeptWorker());
    const { port1: own, port2: port } = new MessageChannel();
    this.ports.push(own);
    worker.postMessage({ ...this.order, rank, port } satisfies Order, [port]);
  }
}

function startKeptWorker(): Worker {
  const worker = startWorker({ resourceLimits: { stackSizeMb: STACK_MB } });
  worker.on('error', () => {});
  worker.unref();
  return worker;
}
