/** The interface through which a server propagates its writes. */

/** Receives every write. Implemented by replication and by the append-only file. */
export interface Listener {
  /** Receives one transaction or command, rewritten so that replaying it has the same effect. */
  readonly record: (database: number, commands: readonly (readonly string[])[]) => void;
  /** Called before the server sends its replies. */
  readonly beforeReplies: () => void;
  readonly stop: () => void;
}
