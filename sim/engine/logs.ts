/** Logs as nodes observe them. Types only. */

/** A replicated log seen from outside: positions first..last are present. */
export interface LogView {
  readonly firstIndex: number;
  readonly lastIndex: number;
  termAt(index: number): number;
  /** The entry itself. With it, the invariants of Raft compare commands as well as terms. */
  at?(index: number): unknown;
}

/** What `observe` of a Raft may return instead, in the words of the paper's Figure 2. */
export interface RaftObservation {
  readonly role: string;
  readonly term: number;
  readonly commitIndex: number;
  /** The entries after the snapshot. With an `index` each, they may begin earlier. */
  readonly log: readonly { readonly term: number; readonly index?: number }[];
  /** Left out: `commitIndex`. */
  readonly lastApplied?: number;
  readonly snapshot?: {
    readonly lastIncludedIndex: number;
    readonly lastIncludedTerm: number;
  } | null;
  /** Servers with different names here belong to separate clusters. */
  readonly cluster?: string;
  /** The longest election timeout, for `raft/liveness`. */
  readonly electionTimeoutMs?: number;
}
