/** The options of primary-backup replication. Durations are in milliseconds. */

/** A type alias, not an interface, so that it type-checks as plain data. */
export type ReplicationOptions = {
  /** Whether a write waits for all backups, `waitFor` of them, or none. */
  readonly acknowledgement: 'synchronous' | 'semi-synchronous' | 'asynchronous';
  /** How many backups a semi-synchronous write waits for. */
  readonly waitFor: number;
  /**
   * After this long without an acknowledgement, the primary continues alone, as MySQL does
   * (rpl_semi_sync_source_timeout). If null, it keeps waiting, as PostgreSQL does.
   */
  readonly fallbackMs: number | null;
  /**
   * How `get` is answered.
   * - `log`: through the log, like a write.
   * - `primary`: by any node that believes it is the primary, from its own state.
   * - `replica`: by any node, from its own state.
   */
  readonly reads: 'log' | 'primary' | 'replica';
  /** How long a backup takes to apply one write, modelling a single-threaded applier. */
  readonly applyMs: number;
  /** A backup proposes a new view after the primary has been silent for a time in this range. */
  readonly failoverMinMs: number;
  readonly failoverMaxMs: number;
  readonly heartbeatMs: number;
  /** The maximum number of entries in one Replicate. */
  readonly maxEntries: number;
  /** Whether retried requests are recognized by their key, and for how long. */
  readonly deduplicate: boolean;
  readonly dedupWindowMs: number;
};

export const defaultOptions: ReplicationOptions = Object.freeze({
  acknowledgement: 'semi-synchronous',
  waitFor: 1,
  fallbackMs: null,
  reads: 'log',
  applyMs: 0,
  failoverMinMs: 150,
  failoverMaxMs: 300,
  heartbeatMs: 50,
  maxEntries: 64,
  deduplicate: true,
  dedupWindowMs: 300_000,
});

/** How many backups must persist a write before it is acknowledged. */
export function backupsAwaited({ acknowledgement, waitFor }: ReplicationOptions, nodes: number) {
  switch (acknowledgement) {
    case 'synchronous':
      return nodes - 1;
    case 'semi-synchronous':
      return Math.min(waitFor, nodes - 1);
    case 'asynchronous':
      return 0;
  }
}

/** Failure detection timeouts, an order of magnitude above a round trip. */
export function scaledOptions(latencyMs: number, syncMs: number): ReplicationOptions {
  const leastMs = Math.max(defaultOptions.failoverMinMs, Math.ceil(10 * (latencyMs + syncMs)));
  return Object.freeze({
    ...defaultOptions,
    failoverMinMs: leastMs,
    failoverMaxMs: 2 * leastMs,
    heartbeatMs: Math.max(1, Math.floor(leastMs / 3)),
  });
}
