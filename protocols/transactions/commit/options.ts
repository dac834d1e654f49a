/** The options of the commit protocols. Durations are in milliseconds. */
import type { NodeId } from '../../../sim/engine/index.ts';
import type { DeadlockPolicy } from '../locking/deadlocks.ts';
import type { Homes } from '../operations.ts';

/** A type alias, not an interface, so that it type-checks as plain data. */
export type CommitOptions = Homes & {
  /** The node that coordinates all transactions, or null for the one that the client contacts. */
  readonly coordinator: NodeId | null;
  readonly deadlocks: DeadlockPolicy;
  /**
   * Which nodes an in-doubt participant asks. `cooperative` includes the other participants
   * (Bernstein, Hadzilacos and Goodman 1987, §7.4). Three-phase commit always asks all of them.
   */
  readonly termination: 'coordinator' | 'cooperative';
  /** The length of a tick. Unanswered messages are resent on every tick. */
  readonly resendMs: number;
  /** Ticks of silence after which a coordinator or participant counts as failed. */
  readonly patience: number;
  /** Under `timeout`: how long a step waits for its lock. */
  readonly lockTimeoutMs: number;
  /** Under `detection`: how often shards report waiting transactions. */
  readonly detectMs: number;
  /** The number of attempts before the client is told that the transaction aborted. */
  readonly attempts: number;
  /** The delay before the first retry. It doubles per attempt, up to 32 times, with 50% jitter. */
  readonly backoffMs: number;
  /** Whether a duplicate request is answered without being executed again. */
  readonly deduplicate: boolean;
};

export const defaultOptions: CommitOptions = Object.freeze({
  coordinator: null,
  shards: null,
  placement: Object.freeze({}),
  deadlocks: 'wait-die',
  termination: 'coordinator',
  resendMs: 50,
  patience: 4,
  lockTimeoutMs: 100,
  detectMs: 50,
  attempts: 20,
  backoffMs: 5,
  deduplicate: true,
});
