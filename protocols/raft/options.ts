/** Raft's options. Durations are in milliseconds. */
import { merged, type NodeId } from '../../sim/engine/index.ts';

/**
 * How `get` is answered.
 * - `log`: as a command through the log.
 * - `read-index`: by the leader, after a majority confirms its leadership (dissertation §6.4).
 * - `lease`: like `read-index`, but a confirmation stays valid for a fixed time (§6.4.1).
 * - `follower`: by any server, after it gets a read index from the leader.
 * - `local`: by any server that believes it leads. Unsafe, because it may have been deposed.
 */
export type ReadMode = 'log' | 'read-index' | 'lease' | 'follower' | 'local';

export interface RaftOptions {
  /** The initial members, or null for all nodes. Other nodes stay idle until they are added. */
  readonly members: readonly NodeId[] | null;
  /**
   * Election priorities, or null if all are equal. If logs are equal, a server does not vote for a
   * candidate of lower priority. Unlisted servers have priority 0.
   */
  readonly priorities: Readonly<Record<NodeId, number>> | null;
  /** §9.3 recommends 150–300 ms. */
  readonly electionTimeoutMinMs: number;
  readonly electionTimeoutMaxMs: number;
  readonly heartbeatMs: number;
  /** Dissertation §9.6: collect pre-votes before starting a new term. */
  readonly preVote: boolean;
  /** Dissertation §6.2: a leader that does not hear from a majority steps down. */
  readonly checkQuorum: boolean;
  /** The maximum number of entries in one AppendEntries. */
  readonly maxEntriesPerAppend: number;
  /**
   * The maximum number of messages with entries in flight to one follower (etcd/raft:
   * MaxInflightMsgs). 0 turns flow control off.
   */
  readonly maxInflight: number;
  /** The same limit in characters of commands; 0 for no limit. One message is always allowed. */
  readonly maxInflightBytes: number;
  /**
   * A leader stops accepting requests when its uncommitted commands reach this many characters
   * (etcd/raft: MaxUncommittedEntriesSize). 0 means no limit.
   */
  readonly maxUncommittedBytes: number;
  /** How long a leader waits to batch requests. 0 turns batching off. */
  readonly batchMs: number;
  /**
   * Asynchronous storage writes (etcd/raft): a follower keeps processing messages during disk
   * writes, and acknowledges entries one by one as they become durable.
   */
  readonly asyncStorage: boolean;
  /**
   * Applies committed entries in a separate event, at most this much later; 0 means immediately.
   */
  readonly applyMs: number;
  /** §7: takes a snapshot after this many applied entries; 0 means never. */
  readonly snapshotThreshold: number;
  /** How many applied entries stay in the log after a snapshot, for slightly lagging followers. */
  readonly trailingEntries: number;
  /** The size of an InstallSnapshot chunk, in characters. */
  readonly snapshotChunkSize: number;
  readonly reads: ReadMode;
  /**
   * The maximum drift between two clocks during one minimum election timeout. Leases are shortened
   * by this amount.
   */
  readonly clockBoundMs: number;
  /** Client sessions filter duplicates (dissertation §6.3); off only in a mutant. */
  readonly deduplicate: boolean;
  /** How long a response is kept for a retry, in log time. */
  readonly dedupWindowMs: number;
}

export const defaultOptions: RaftOptions = Object.freeze({
  members: null,
  priorities: null,
  electionTimeoutMinMs: 150,
  electionTimeoutMaxMs: 300,
  heartbeatMs: 50,
  preVote: false,
  checkQuorum: false,
  maxEntriesPerAppend: 64,
  maxInflight: 0,
  maxInflightBytes: 0,
  maxUncommittedBytes: 0,
  batchMs: 0,
  asyncStorage: false,
  applyMs: 0,
  snapshotThreshold: 1000,
  trailingEntries: 0,
  snapshotChunkSize: 4096,
  reads: 'log',
  clockBoundMs: 30,
  deduplicate: true,
  dedupWindowMs: 300_000,
});

/** The options that differ from the defaults. A server's state holds only these. */
export type SparseOptions = Readonly<Partial<RaftOptions>>;

/** Drops default values, to keep recorded states small. */
export function sparse(options: RaftOptions): SparseOptions {
  const known = sparseOf.get(options);
  if (known !== undefined) return known;
  const defaults = new Map<string, unknown>(Object.entries(defaultOptions));
  const own = Object.entries(options).filter(([name, value]) => defaults.get(name) !== value);
  const made = Object.freeze(Object.fromEntries(own));
  if (Object.isFrozen(options)) sparseOf.set(options, made);
  return made;
}

/** The servers of a cluster share one object. */
const sparseOf = new WeakMap<RaftOptions, SparseOptions>();

/** Copies of a state share its frozen options, so defaults are filled in only once. */
const complete = new WeakMap<SparseOptions, RaftOptions>();

/** A one-entry cache: consecutive calls nearly always pass the same options. */
const last = { options: {} as SparseOptions, whole: defaultOptions };

/** All options of a server. */
export function optionsOf({ options }: { readonly options: SparseOptions }): RaftOptions {
  if (options === last.options) return last.whole;
  let whole = complete.get(options);
  if (whole === undefined) {
    whole = Object.freeze(merged(defaultOptions, options) as RaftOptions);
    complete.set(options, whole);
  }
  last.options = options;
  last.whole = whole;
  return whole;
}

/**
 * Timeouts for a cluster with a median one-way latency of `latencyMs` and a disk sync time of
 * `syncMs`. The 150 to 300 ms of §9.3 suit broadcast times up to 15 ms, and §5.6 requires timeouts
 * an order of magnitude above the broadcast time. A large cluster needs a wider range. Otherwise
 * many servers time out within one round trip, and votes split forever.
 */
export function scaledOptions(nodes: number, latencyMs: number, syncMs: number): RaftOptions {
  const roundTripMs = roundTripMsOf(latencyMs, syncMs);
  const leastMs = Math.max(defaultOptions.electionTimeoutMinMs, Math.ceil(roundTripMs * 5));
  const spreadMs = Math.max(leastMs, Math.ceil((roundTripMs * nodes) / 4));
  return Object.freeze({
    ...defaultOptions,
    electionTimeoutMinMs: leastMs,
    electionTimeoutMaxMs: leastMs + spreadMs,
    heartbeatMs: heartbeatMsFor(leastMs),
    clockBoundMs: clockBoundMsFor(leastMs),
  });
}

/** The time for a request and its reply, if both wait for a disk. */
export function roundTripMsOf(latencyMs: number, syncMs: number): number {
  return 2 * (latencyMs + syncMs);
}

export function heartbeatMsFor(electionTimeoutMinMs: number): number {
  return Math.max(1, Math.floor(electionTimeoutMinMs / 3));
}

export function clockBoundMsFor(electionTimeoutMinMs: number): number {
  return Math.floor(electionTimeoutMinMs / 5);
}

/**
 * The clock drift that leases tolerate (dissertation §6.4.1). A follower's promise not to vote
 * outlasts the leader's lease by `clockBoundMs`, and each of the two clocks may use up half of it.
 */
export function driftBoundPpm(options: RaftOptions): number | null {
  const { reads, clockBoundMs, electionTimeoutMinMs } = options;
  // A lease without a duration never runs, so nothing depends on clocks.
  if (reads !== 'lease' || clockBoundMs >= electionTimeoutMinMs) return null;
  return Math.floor((clockBoundMs * 500_000) / electionTimeoutMinMs);
}
