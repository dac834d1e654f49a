/** The options of chain replication. Durations are in milliseconds. */

/** A type alias, not an interface, so that it type-checks as plain data. */
export type ChainOptions = {
  /**
   * How the tail answers `get`.
   * - `confirmed`: after the master confirms that it is still the tail.
   * - `tail`: immediately, as in the paper, which assumes perfect failure detection (fail-stop).
   */
  readonly reads: 'confirmed' | 'tail';
  /** The interval between heartbeats to the master, and between retransmissions. */
  readonly aliveMs: number;
  /** The master removes a server that has been silent for a time in this range. */
  readonly suspectMinMs: number;
  readonly suspectMaxMs: number;
  /** The maximum number of updates in one message. */
  readonly maxEntries: number;
  /** Whether retried requests are recognized by their key, and for how long. */
  readonly deduplicate: boolean;
  readonly dedupWindowMs: number;
};

export const defaultOptions: ChainOptions = Object.freeze({
  reads: 'confirmed',
  aliveMs: 50,
  suspectMinMs: 150,
  suspectMaxMs: 300,
  maxEntries: 64,
  deduplicate: true,
  dedupWindowMs: 300_000,
});

/** Failure detection timeouts, an order of magnitude above the time of one hop. */
export function scaledOptions(latencyMs: number, syncMs: number): ChainOptions {
  const leastMs = Math.max(defaultOptions.suspectMinMs, Math.ceil(10 * (latencyMs + syncMs)));
  return Object.freeze({
    ...defaultOptions,
    suspectMinMs: leastMs,
    suspectMaxMs: 2 * leastMs,
    aliveMs: Math.max(1, Math.floor(leastMs / 3)),
  });
}
