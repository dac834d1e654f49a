/** Judges what consumers deliver, and what they remember. */
import type { Findings } from './findings.ts';
import { acksOf, label, matches } from './history.ts';
import type { Consumer, History, Moment, Span, Stored, Write } from './history.ts';
import { CAUSES } from './keys.ts';
import { idOf, seen, type Message } from './writes.ts';

export interface Delivery extends Message {
  /** The consumer's own sequence number, which counts its deliveries. */
  readonly nth: number;
  readonly stream?: string | undefined;
  readonly consumer?: string | undefined;
  /** How often this message has been delivered, and how many others wait. */
  readonly count?: number;
  readonly pending?: number;
}

export type Policy = 'all' | 'last' | 'new' | 'last_per_subject' | 'by_start_sequence';

export function* pulled(
  history: History,
  consumer: Consumer,
  one: Message & Partial<Delivery>,
  pull: Moment,
): Findings {
  yield* seen(history, one, pull);
  const says = `${consumer.id} delivers ${idOf(one)} (sequence ${one.seq})`;
  if (!matches(consumer.config.filter_subject, one.subject))
    yield ['consumer-filter', `${says} on ${one.subject}, which its filter excludes`];
  const numbers = (consumer.numbers ??= []);
  if (one.nth !== undefined) numbers.push(one.nth);
  const ack = acksOf(consumer, one.seq).find(({ ended }) => ended <= pull.began);
  if (ack === undefined || consumer.deletion !== undefined) return;
  // One server keeps an acknowledgement by other means than a group does, so each has its rule.
  const isAlone = history.configs.some(({ num_replicas }) => num_replicas === 1);
  const rule =
    isAlone && ack.connections !== pull.connections ? 'ack-survives-restart' : 'ack-is-final';
  // A second leader counts deliveries by itself. One that only loses an acknowledgement counts on.
  const countsAnew = one.count === 1 || new Set(numbers).size < numbers.length;
  yield [
    rule,
    `${says} to ${pull.id}, after it confirmed the acknowledgement ${ack.id}`,
    rule === 'ack-is-final' && countsAnew ? 'deliveries are counted anew' : undefined,
  ];
}

/** What a new consumer without acknowledgements has pushed. */
export function* watched(
  history: History,
  filter: string | undefined,
  all: readonly Delivery[],
  watch: Moment,
  policy: Policy = 'all',
  start = 0,
): Findings {
  const supersedes = (one: Stored, { subject }: Write): boolean =>
    policy === 'last'
      ? matches(filter, subject)
      : policy === 'last_per_subject' && subject === one.subject;
  const isWanted = (one: Stored) =>
    policy !== 'new' &&
    one.seq >= start &&
    matches(filter, one.subject) &&
    !history.after(one).some((later) => supersedes(one, later));
  let last = 0;
  for (const [i, one] of all.entries()) {
    // The network between the servers may drop a delivery.
    if (one.nth !== i + 1) return;
    yield* seen(history, one, watch);
    const says = `${watch.id} delivers sequence ${one.seq} ${i === 0 ? 'first' : `after ${last}`}`;
    if (!matches(filter, one.subject))
      yield ['consumer-filter', `${says}, which its filter excludes`];
    if (one.seq <= last) yield ['delivery-order', says, policy];
    // A consumer whose start lies beyond the stream's end may begin with the next message.
    const isOld =
      !history.isClustered && (history.stored.get(one.seq)?.ended ?? Infinity) <= watch.began;
    if (isOld && (policy === 'new' || one.seq < start))
      yield ['consumer-filter', `${says}, which lies before its start`, policy];
    const skipped = history.owed(
      watch,
      (other) => other.seq > last && other.seq < one.seq && isWanted(other),
    );
    if (skipped) yield ['no-skipped-delivery', `${says}, and skips ${label(skipped)}`, policy];
    last = one.seq;
  }
}

/** `floor`: up to which sequence it counts all as acknowledged, or null if it does not exist. */
export function* inspected(
  history: History,
  consumer: Consumer,
  floor: number | null,
  read: Moment,
): Findings {
  const { id, ended, deletion } = consumer;
  if (deletion !== undefined) {
    if (floor !== null && deletion.ended <= read.began && !history.hasOpenCommand)
      yield ['no-deleted-consumer', `${read.id} finds ${id}, which ${deletion.id} deleted`];
  } else if (floor !== null) {
    const open = history.owed(read, (one) => one.seq <= floor && awaits(consumer, one));
    if (open)
      yield [
        'ack-floor',
        `${read.id} shows ${id} done up to ${floor}, but no client acknowledged ${label(open)}`,
        history.hasLaterRemoval(consumer, open, read.ended) ? CAUSES.laterRemoval : undefined,
      ];
  } else if (ended <= read.began) {
    const rule = consumer.wasInterrupted ? 'atomic-consumer-setup' : 'no-lost-consumer';
    yield [rule, `${read.id} does not find the consumer ${id} of ${history.name}`];
  }
}

/** The client has acknowledged all that the consumer would deliver. `pending` is its own count. */
export function* drained(history: History, consumer: Consumer, read: Span, pending = 0): Findings {
  const open = history.owed(read, (one) => awaits(consumer, one));
  if (open)
    yield [
      'at-least-once',
      `${consumer.id} does not deliver ${label(open)}, which no client acknowledged`,
    ];
  else if (pending > 0)
    yield ['pending-count', `${consumer.id} has num_pending ${pending}, but delivers nothing`];
}

/** With `max_deliver`, a consumer may give up on a message whose deliveries were all lost. */
const awaits = (consumer: Consumer, { subject, seq }: Stored): boolean =>
  consumer.config.max_deliver === undefined &&
  matches(consumer.config.filter_subject, subject) &&
  acksOf(consumer, seq).length === 0;
