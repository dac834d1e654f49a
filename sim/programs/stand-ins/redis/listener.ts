/** Who hears of what a server has changed: its file and its replicas. */

/** Who hears of every write: replicas, and the append-only file. */
export interface Listener {
  /** One transaction or one command, in the form that does the same elsewhere. */
  readonly record: (database: number, commands: readonly (readonly string[])[]) => void;
  /** Before answers leave the server. */
  readonly beforeAnswers: () => void;
  readonly stop: () => void;
}
