/** The types of a client history, shared by the recorder, the checkers and the viewer. */

/** How an operation ended. `info`: it is unknown whether it has taken or will take effect. */
type OutcomeType = 'ok' | 'fail' | 'info';

/**
 * One operation of one client. Times are integers on one common axis (microseconds of virtual time
 * in our runs; any monotone numbering for histories from elsewhere). Operation `a` precedes `b`
 * exactly when `a.completedAt < b.invokedAt`; an `info` operation precedes nothing.
 */
export interface Operation<Input = unknown, Output = unknown> {
  /** A client has at most one operation open at any time. */
  readonly client: string;
  readonly input: Input;
  readonly invokedAt: number;
  /** `fail` means: it certainly did not happen and never will. */
  readonly outcome: OutcomeType;
  /** Present exactly when the outcome is `ok`. */
  readonly output?: Output;
  /** When the client learned the outcome; null while it is open or unknown. */
  readonly completedAt: number | null;
  /** The error code if it failed or is unknown, such as `TIMEOUT`. */
  readonly error?: string;
  /** Indices of the trace events that invoked and completed it, for pointing into a trace. */
  readonly invokeEvent?: number;
  readonly completeEvent?: number;
}

/** Operations in the order of their invocation. */
export type History<Input = unknown, Output = unknown> = readonly Operation<Input, Output>[];

/** The key of an invalid history that proves no particular anomaly. */
export const NO_VALID_ORDER = 'no valid order';
