/** A story as data: moments in the order of time, and how the run ended. */

/** Something worth telling. Times in microseconds. */
export interface Moment {
  readonly at: number;
  /** The index of the event that it tells of; -1 is the start. */
  readonly event?: number;
  readonly text: string;
  readonly details: readonly string[];
  /** Of an SQL statement: the line of the user's code that issued it, `worker.ts:12`. */
  readonly place?: string;
  /** Of an SQL statement: the event, connection and number under which the server logged it. */
  readonly statement?: string;
}

export interface Tale {
  readonly moments: readonly Moment[];
  /** How things stand in the end. */
  readonly ending: Moment;
  /** Names that stay as they are where a sentence begins with one. */
  readonly nodeIds: readonly string[];
}
