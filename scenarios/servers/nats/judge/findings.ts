/** The names of the rules, and what a judge returns. ../README.md says what each one promises. */

/** One reply proves a breach. */
const SAFETY = [
  'one-message-per-sequence',
  'atomic-batch',
  'publish-order',
  'only-published-messages',
  'no-refused-message',
  'no-lost-message',
  'no-purged-message',
  'no-deleted-message',
  'no-evicted-message',
  'rollup',
  'deduplication',
  'only-duplicates-dropped',
  'duplicate-sequence',
  'expected-sequence',
  'expected-subject-sequence',
  'limits',
  'subject-limit',
  'state-adds-up',
  'get-filter',
  'consumer-filter',
  'delivery-order',
  'no-skipped-delivery',
  'ack-floor',
  'ack-is-final',
  'ack-survives-restart',
] as const;

/** A member of a cluster may answer from an old state, so there a breach has to last. */
export const FRESHNESS = [
  'no-lost-stream',
  'no-lost-consumer',
  'no-lost-update',
  'atomic-stream-setup',
  'atomic-consumer-setup',
  'no-deleted-stream',
  'no-deleted-consumer',
  'last-sequence',
  'get-by-sequence',
  'get-by-subject',
] as const;

const PROGRESS = [
  'stream-available',
  'consumer-available',
  'at-least-once',
  'pending-count',
  'expiry',
  'retention',
  'replicas-agree',
  'complete-copy',
  'copy-order',
] as const;

export const ALWAYS = [...SAFETY, ...FRESHNESS];
export const EVENTUALLY = [...FRESHNESS, ...PROGRESS];

export type Rule = (typeof ALWAYS | typeof EVENTUALLY)[number];
export type Finding = readonly [rule: Rule, message: string];
export type Findings = Generator<Finding, void, void>;
