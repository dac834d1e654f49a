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
  'reply-fields',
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
  'counts',
  'expiry',
  'retention',
  'replicas-agree',
  'complete-copy',
  'copy-order',
] as const;

export const ALWAYS = [...SAFETY, ...FRESHNESS];
export const EVENTUALLY = [...FRESHNESS, ...PROGRESS];

export type Rule = (typeof ALWAYS | typeof EVENTUALLY)[number];
/** `detail` becomes a part of its key, so it has no values. */
export type Finding = readonly [rule: Rule, message: string, detail?: string | undefined];
export type Findings = Generator<Finding, void, void>;

export interface Breach {
  readonly rule: Rule;
  readonly key: string;
  readonly message: string;
}

/** What the client shows to the rules: by rule, the first breach of each key. */
export type Breaches = Record<string, Omit<Breach, 'rule'>[]>;

export function byRule(all: readonly Breach[]): Breaches {
  const breaches: Breaches = {};
  for (const { rule, key, message } of all) {
    const own = (breaches[rule] ??= []);
    if (!own.some((one) => one.key === key)) own.push({ key, message });
  }
  return breaches;
}
