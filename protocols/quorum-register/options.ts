/** The replicated register's options. Durations are in milliseconds. */
import { settleMsOf } from '../common/index.ts';

/** A type alias, not an interface, so that it type-checks as plain data. */
export type RegisterOptions = {
  /** The quorum sizes for queries and propagations, or null for a majority. */
  readonly readQuorum: number | null;
  readonly writeQuorum: number | null;
  /** Whether a read first stores its result at a write quorum (ABD's second phase). */
  readonly writeBack: boolean;
  /**
   * - `logical`: a write queries a read quorum and picks the next higher timestamp.
   * - `clock`: a write uses its coordinator's clock (µs) and skips the query. The last writer wins,
   * by clocks that may disagree.
   */
  readonly timestamps: 'logical' | 'clock';
  /** How often a replica compares all its keys with a peer, or null for never. */
  readonly antiEntropyMs: number | null;
  /** With anti-entropy, replicas must be equal this long after the last write and fault. */
  readonly settleMs: number;
  /** How long a coordinator waits before it resends a request. */
  readonly resendMs: number;
  /** The number of resends before the client gets QUORUM_UNREACHABLE. */
  readonly resends: number;
  /** A retried write keeps the timestamp of its first attempt. */
  readonly deduplicate: boolean;
};

export const defaultOptions: RegisterOptions = Object.freeze({
  readQuorum: null,
  writeQuorum: null,
  writeBack: true,
  timestamps: 'logical',
  antiEntropyMs: null,
  settleMs: settleMsOf(50, 0),
  resendMs: 50,
  resends: 10,
  deduplicate: true,
});
