/** The names of the rules. ../README.md says what each demands. */

/** After a breach of one of these the true history is unknown, so the run is judged no further. */
export const OF_HISTORY = [
  'refused-write',
  'revisions-grow',
  'one-history',
  'correct-replies',
  'no-invented-change',
] as const;

export const SAFETY = [
  ...OF_HISTORY,
  'correct-errors',
  'headers',
  'compaction',
  'watch-replies',
  'watch-starts',
  'watch-ordered',
  'watch-unique',
  'watch-reliable',
  'watch-atomic',
  'watch-resumable',
  'watch-bookmarkable',
  'watch-prev-kv',
  'lease-lasts',
  'lease-is-found',
  'lease-revoked',
  'lease-replies',
  'equal-hashes',
  'snapshot-checksum',
  'snapshot-ends',
  'membership',
  'status',
] as const;

export const LIVENESS = ['members-serve', 'watches-catch-up', 'leases-expire'] as const;

export type Rule = (typeof SAFETY)[number];

export interface Breach {
  /** Tells it from other bugs that break the same rule. It has no values, so that `known` can list it. */
  readonly key: string;
  readonly message: string;
}
