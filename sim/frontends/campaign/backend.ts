/** The interface for running a campaign's jobs, locally or through a queue. */
import type { Job, JobResult } from './records.ts';

export interface Backend {
  /** The number of worker processes that currently accept jobs. */
  readonly workers: number;
  /**
   * The listener gets one result, even if the job is submitted or executed again in the meantime.
   */
  submit(job: Job, isUrgent: boolean): void;
  /** Cancels a job if it has not started. The listener gets no result for it either way. */
  withdraw(job: Job): void;
  /** Aborts the jobs in progress. */
  close(): Promise<void>;
}

export interface Listener {
  onOutcome(job: Job, outcome: JobResult): void;
  /** Reports a fatal error. */
  onError(error: unknown): void;
}

export type OpenBackend = (listener: Listener) => Backend;
