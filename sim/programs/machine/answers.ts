/** How a database has answered one statement or command. Types only. */

export interface Answer {
  /** The address of the program that has asked, without its port. */
  readonly client: string;
  /** The same text for all uses of the statement, whatever their values. */
  readonly statement: string;
  /** Its table, or the form of its key. Empty if it has none. */
  readonly target: string;
  /** What it does there, such as `insert`. Null if it may stand for any other action. */
  readonly action: string | null;
  readonly refusal: Refusal | null;
}

export interface Refusal {
  readonly error: string;
  /**
   * `design`: programs ask in order to get this answer, as with a probe or a unique key. `server`:
   * the server is in a state that a fault can cause. `condition`: the statement may be right, but
   * a condition on the data forbids it. `statement`: all other errors.
   */
  readonly cause: 'design' | 'server' | 'condition' | 'statement';
  /** A library has only asked what the server has. The count of refusals leaves it out. */
  readonly isProbe?: boolean;
}
