/** Formulas for the latency of synchronous and the lag of asynchronous replication. */

/** The replicas that `simulateSyncReplication` takes. */
export interface SyncReplication {
  /** The number of replicas that a write waits for. Must equal the number of latencies. */
  readonly replicas: number;
  /** The time until each replica's acknowledgement arrives, in milliseconds. */
  readonly latenciesMs: readonly number[];
}

/** The rates that `simulateAsyncReplication` takes. */
export interface AsyncReplication {
  /** Writes per second at the primary, and writes applied per second at the replica. */
  readonly writeRate: number;
  readonly applyRate: number;
  readonly durationSeconds: number;
}

/** A synchronous write waits for all replicas: latency = max(replica_latencies). */
export function simulateSyncReplication({ replicas, latenciesMs }: SyncReplication): {
  readonly totalLatencyMs: number;
} {
  requireAll([
    [Number.isInteger(replicas) && replicas >= 1, 'replicas must be an integer of at least 1'],
    [latenciesMs.length === replicas, `latenciesMs must have one latency for each replica`],
    [latenciesMs.every(isAmount), 'latenciesMs must be numbers of at least 0'],
  ]);
  return { totalLatencyMs: Math.max(...latenciesMs) };
}

/**
 * A replica that applies more slowly than the primary writes falls behind by the difference of the
 * two rates. `lagSeconds` is the time needed to apply the backlog, or Infinity if the apply rate is
 * 0.
 */
export function simulateAsyncReplication(input: AsyncReplication): {
  readonly lagMessages: number;
  readonly lagSeconds: number;
} {
  const { writeRate, applyRate, durationSeconds } = input;
  requireAll([
    [isAmount(writeRate), 'writeRate must be a number of at least 0'],
    [isAmount(applyRate), 'applyRate must be a number of at least 0'],
    [isAmount(durationSeconds), 'durationSeconds must be a number of at least 0'],
  ]);
  const lagMessages = Math.max(0, writeRate - applyRate) * durationSeconds;
  return { lagMessages, lagSeconds: lagMessages === 0 ? 0 : lagMessages / applyRate };
}

function isAmount(value: number): boolean {
  return Number.isFinite(value) && value >= 0;
}

/** Throws a RangeError that lists every failed condition. */
function requireAll(rules: readonly (readonly [holds: boolean, problem: string])[]): void {
  const problems = rules.filter(([holds]) => !holds).map(([, problem]) => problem);
  if (problems.length > 0) throw new RangeError(problems.join('; '));
}
