/** The part of a kernel's state that concerns System V semaphores. */

export interface Semaphore {
  value: number;
  /** The process that has used it last, or 0. */
  lastPid: number;
  /** By the id of a process: what `SEM_UNDO` adds when that ends. */
  readonly undo: Map<number, number>;
}

export interface SemaphoreSet {
  readonly key: number;
  mode: number;
  readonly semaphores: readonly Semaphore[];
  /** In seconds since 1970. */
  operatedAt: number;
  changedAt: number;
}

export interface SemaphoreOperation {
  readonly semaphore: Semaphore;
  /** 0 waits until the value is 0. */
  readonly change: number;
  readonly flags: number;
}

/** A call of `semop`. */
export interface SemaphoreRequest {
  readonly set: SemaphoreSet;
  readonly operations: readonly SemaphoreOperation[];
  readonly since: number;
  blockedAt: SemaphoreOperation | null;
}
