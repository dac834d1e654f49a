/** The names of the rules, and what a judge returns. ../README.md says what each one promises. */

/** One reply proves a breach. */
const SAFETY = [
  'one-message-per-sequence',
  'publish-order',
  'only-published-messages',
  'no-lost-message',
  'no-removed-message',
  'rollup',
  'deduplication',
  'expected-sequence',
  'limits',
  'state-adds-up',
  'filters',
  'delivery-order',
  'ack-floor',
  'ack-is-final',
  'ack-survives-restart',
] as const;

/** A member of a cluster may answer from an old state, so there a breach has to last. */
export const FRESHNESS = [
  'no-lost-stream',
  'no-lost-consumer',
  'no-lost-update',
  'deleted-stays-deleted',
  'current-reads',
] as const;

const PROGRESS = ['available', 'at-least-once', 'retention', 'replicas-agree', 'copies'] as const;

export const ALWAYS = [...SAFETY, ...FRESHNESS];
export const EVENTUALLY = [...FRESHNESS, ...PROGRESS];

export type Rule = (typeof ALWAYS | typeof EVENTUALLY)[number];
export type Finding = readonly [rule: Rule, message: string];
export type Findings = Generator<Finding, void, void>;
