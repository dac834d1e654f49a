/** Replicated logs as `observe` returns them. Types only. */

/** A read-only view of a replicated log, with entries from `firstIndex` to `lastIndex`. */
export interface LogView {
  readonly firstIndex: number;
  readonly lastIndex: number;
  termAt(index: number): number;
  /** The entry itself. With it, the invariants of Raft compare commands as well as terms. */
  at?(index: number): unknown;
}

/** An alternative result of `observe` for Raft, with the names of the paper's Figure 2. */
export interface RaftObservation {
  readonly role: string;
  readonly term: number;
  readonly commitIndex: number;
  /** The entries after the snapshot. With an `index` each, they may begin earlier. */
  readonly log: readonly { readonly term: number; readonly index?: number }[];
  /** Default: `commitIndex`. */
  readonly lastApplied?: number;
  readonly snapshot?: {
    readonly lastIncludedIndex: number;
    readonly lastIncludedTerm: number;
  } | null;
  /** The name or number of the server that has its vote in `term`. Other values mean no vote. */
  readonly votedFor?: unknown;
  /** The voters by which it commits: one list of nodes, or two during joint consensus. */
  readonly electorates?: readonly (readonly string[])[];
  /** Servers with different names here belong to separate clusters. */
  readonly cluster?: string;
  /** The longest election timeout, for `raft/liveness`. */
  readonly electionTimeoutMs?: number;
}
