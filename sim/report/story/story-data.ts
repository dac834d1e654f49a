/** A story as data: lines in time order, and the final state. */

/** One line of a story. Times are in microseconds. */
export interface StoryLine {
  readonly at: number;
  /** The index of the event that it describes; -1 is the start. */
  readonly event?: number;
  readonly text: string;
  readonly details: readonly string[];
  /** For an SQL statement: the line of user code that issued it, such as `worker.ts:12`. */
  readonly place?: string;
  /** For an SQL statement: the event, connection and number under which the server logged it. */
  readonly statement?: string;
}

export interface StoryData {
  readonly moments: readonly StoryLine[];
  /** The final state. */
  readonly ending: StoryLine;
  /** Names that are not capitalized at the start of a line. */
  readonly nodeIds: readonly string[];
}
