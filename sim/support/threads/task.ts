/** The interface of a task, and the messages between its threads. */
import type { MessagePort } from 'node:worker_threads';

/** Input and results are copied between threads: plain data, maps, sets and shared memory. */
export interface Task<Input, Result> {
  /** The source file that exports this object as `task`, from the root of the package. */
  readonly module: string;
  /** Called once in each thread. */
  open(input: Input): Perform<Result> | Promise<Perform<Result>>;
}

/**
 * Does one part, with the same result in any thread. A long part calls `tick` now and then, so that
 * workers can be started before it ends. If it runs Linux executables, it calls `tick` only right
 * after an `await`: in between, this thread is bound to one core, which a worker would inherit.
 */
export type Perform<Result> = (index: number, tick: () => void) => Result | Promise<Result>;

export interface WorkerData {
  readonly module: string;
  readonly input: unknown;
  readonly count: number;
  /** Shared by all threads: the first part that no thread has taken. */
  readonly next: Int32Array;
  /** One number for this worker: the part that it has taken last, or -1. */
  readonly taken: Int32Array;
}

/** Asks a worker to perform parts ahead of the main thread. All workers share the arrays. */
export interface Order {
  readonly module: string;
  readonly input: unknown;
  /** The part that the main thread has reached, or `CLOSED`. */
  readonly position: Int32Array;
  /** The part after the last one that a worker has taken. */
  readonly next: Int32Array;
  /** How many workers may work. The others wait. */
  readonly active: Int32Array;
  /** The number of this worker, from 0. */
  readonly rank: number;
  /** For its replies. */
  readonly port: MessagePort;
}

export const CLOSED = -1;

/** A part that threw has no result. */
export type Reply<Result> =
  | { readonly index: number; readonly result: Result }
  | { readonly index: number };
