/** The Multi-Paxos options. Durations are in milliseconds. */
import type { NodeId } from '../../sim/engine/index.ts';

export interface MultiPaxosOptions {
  /** The nodes that may lead, or null for the acceptors of the latest configuration. */
  readonly proposers: readonly NodeId[] | null;
  /** The initial acceptors, or null for all nodes. Others join by a configuration change. */
  readonly acceptors: readonly NodeId[] | null;
  /** The nodes that learn and apply values, or null for all. Must include all proposers. */
  readonly learners: readonly NodeId[] | null;
  /** The sizes of flexible quorums (Howard, Malkhi and Spiegelman 2016), or null for majorities. */
  readonly prepareQuorum: number | null;
  readonly acceptQuorum: number | null;
  /** α: how many slots beyond the decided prefix may be proposed. */
  readonly window: number;
  readonly electionTimeoutMinMs: number;
  readonly electionTimeoutMaxMs: number;
  readonly heartbeatMs: number;
  /** Takes a snapshot and compacts after this many applied slots; 0 means never. */
  readonly snapshotThreshold: number;
  /** How many applied slots are kept after a snapshot, for slightly lagging learners. */
  readonly trailingSlots: number;
  /** The maximum number of slots in one CaughtUp. */
  readonly maxSlotsPerCatchUp: number;
  /**
   * How `get` is answered.
   * - `log`: as a command through the log.
   * - `lease`: by a master that holds its lease (Paxos Made Live §5.2).
   * - `local`: by any node that believes it leads (unsafe).
   */
  readonly reads: 'log' | 'lease' | 'local';
  /** How long an acceptor ignores other proposers after hearing from the master. */
  readonly leaseMs: number;
  /** The maximum clock drift, in parts per million. */
  readonly clockDriftPpm: number;
  /** Client sessions filter duplicates; off only in a mutant. */
  readonly deduplicate: boolean;
  /** How long a response is kept for a retry, in log time. */
  readonly dedupWindowMs: number;
}

export const defaultOptions: MultiPaxosOptions = Object.freeze({
  proposers: null,
  acceptors: null,
  learners: null,
  prepareQuorum: null,
  acceptQuorum: null,
  window: 16,
  electionTimeoutMinMs: 150,
  electionTimeoutMaxMs: 300,
  heartbeatMs: 50,
  snapshotThreshold: 1000,
  trailingSlots: 0,
  maxSlotsPerCatchUp: 64,
  reads: 'log',
  leaseMs: 120,
  clockDriftPpm: 200_000,
  deduplicate: true,
  dedupWindowMs: 300_000,
});

/**
 * Timeouts for a median one-way latency of `latencyMs` and a disk sync time of `syncMs`. A failed
 * leader is detected after five round trips and replaced within about ten.
 */
export function scaledOptions(latencyMs: number, syncMs: number): MultiPaxosOptions {
  const roundTripMs = 2 * (latencyMs + syncMs);
  const leastMs = Math.max(defaultOptions.electionTimeoutMinMs, Math.ceil(roundTripMs * 5));
  const heartbeatMs = Math.max(1, Math.floor(leastMs / 3));
  return Object.freeze({
    ...defaultOptions,
    electionTimeoutMinMs: leastMs,
    electionTimeoutMaxMs: 2 * leastMs,
    heartbeatMs,
    leaseMs: leastMs - Math.floor(heartbeatMs / 2),
  });
}
