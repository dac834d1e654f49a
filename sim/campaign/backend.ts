/** Where the jobs of a campaign are done: on this machine, or wherever a queue reaches. */
import type { Job, JobResult } from './records.ts';

export interface Backend {
  /** Processes that take jobs at the moment. */
  readonly workers: number;
  /** The listener hears of it once, however often it is submitted or done in the meantime. */
  submit(job: Job, isUrgent: boolean): void;
  /** The listener hears no more of it, and it is not begun if that can still be helped. */
  withdraw(job: Job): void;
  /** Ends what is under way. */
  close(): Promise<void>;
}

export interface Listener {
  onOutcome(job: Job, outcome: JobResult): void;
  /** Nothing more can be done. */
  onError(error: unknown): void;
}

export type OpenBackend = (listener: Listener) => Backend;
