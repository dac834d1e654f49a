/** Durable consumers that are pulled from, and short-lived ones that push. */
import { inspected, pulled, watched, type Delivery, type Policy } from '../judge/deliveries.ts';
import { dated, labelled, reported } from '../judge/fields.ts';
import { isConfirmed, NS_PER_MS, type Consumer } from '../judge/history.ts';
import { answered, anyLink, ask, begin, CODE, now, send, TIME_ORIGIN } from './api.ts';
import { boundary, HUGE, oneIn, pick } from './draw.ts';
import type { Frame } from './link.ts';
import { drawSequence } from './publish.ts';
import type { Stream } from './stream.ts';

const [PULL_MS, WATCH_MS, MOST_CONSUMERS] = [200, 500, 3];

const living = ({ history }: Stream) => history.consumers.filter(({ deletion }) => !deletion);

/** Does something with one of the stream's consumers, or creates that first. */
export function withConsumer(act: (stream: Stream, consumer: Consumer) => Promise<unknown>) {
  return (stream: Stream): Promise<unknown> => {
    if (living(stream).length === 0) return addConsumer(stream);
    const consumer = pick(living(stream));
    return (isConfirmed(consumer) ? act : configure)(stream, consumer);
  };
}

export async function addConsumer(stream: Stream): Promise<void> {
  const isQueue = stream.config.retention === 'workqueue';
  const taken = living(stream).map(({ config }) => config.filter_subject);
  const subject = isQueue ? pick(stream.subjects) : stream.drawFilter();
  const filter = oneIn(2) ? subject : undefined;
  const overlaps = taken.some((other) => !other || !filter || other === filter);
  if (taken.length >= MOST_CONSUMERS || (isQueue && overlaps)) return;
  const config: Consumer['config'] = {
    ack_policy: !isQueue && oneIn(4) ? 'all' : 'explicit',
    ...(filter && { filter_subject: filter }),
    ...(oneIn(5) && { max_deliver: pick([1, 2]) }),
  };
  const consumer = { ...begin('c'), config, acks: [] };
  stream.history.consumers.push(consumer);
  await configure(stream, consumer);
}

/** Creates it, or updates the settings on which no rule depends. */
export async function configure(stream: Stream, consumer: Consumer): Promise<void> {
  const { id } = consumer;
  const tuning = {
    ack_wait: pick([300, 1000]) * NS_PER_MS,
    max_ack_pending: boundary([-1, 1]) ?? pick([4, 1000]),
  };
  const body = {
    stream_name: stream.name,
    config: { durable_name: id, ...consumer.config, ...tuning },
  };
  const path = `CONSUMER.DURABLE.CREATE.${stream.name}.${id}`;
  if ((await stream.command(consumer, path, body)) === 'open') consumer.wasInterrupted = true;
  // It may have come after the deletion, and then has created the consumer anew.
  if (consumer.deletion || stream.history.deletion) stream.history.hasOpenCommand = true;
}

export function deleteConsumer(stream: Stream, consumer: Consumer): Promise<unknown> {
  consumer.deletion = begin();
  return stream.command(consumer.deletion, `CONSUMER.DELETE.${stream.name}.${consumer.id}`);
}

/** Whether it exists, or undefined if no server says. */
export async function inspect(stream: Stream, consumer: Consumer): Promise<boolean | undefined> {
  const reply = await ask(`CONSUMER.INFO.${stream.name}.${consumer.id}`);
  const { ack_floor: floor, error, read } = reply;
  if (stream.history.deletion || (!floor && error?.err_code !== CODE.noConsumer)) return undefined;
  stream.judge(inspected(stream.history, consumer, floor?.stream_seq ?? null, read));
  if (floor) stream.judge(reported(stream.history, consumer, reply, read));
  // An update is the same request as a creation, and may set the time anew.
  stream.judge(dated(reply, { ...consumer, ended: Infinity }, read, TIME_ORIGIN));
  return floor !== undefined;
}

function deliveriesIn(stream: Stream, frames: readonly Frame[]): (Delivery & Frame)[] {
  if (stream.history.deletion) return [];
  return frames
    .filter(({ status, subject }) => status === 0 && !stream.isOfNamesake(subject))
    .map((frame) => {
      // The longer form of the reply subject begins with a domain and an account.
      const tokens = frame.replyTo.split('.');
      const [name, consumer, count, seq, nth, ns = '0', pending] = tokens.slice(
        tokens.length === 9 ? 2 : 4,
      );
      return {
        ...frame,
        stream: name,
        consumer,
        count: Number(count),
        seq: Number(seq),
        nth: Number(nth),
        time: Number(BigInt(ns) / BigInt(NS_PER_MS)),
        pending: Number(pending),
      };
    });
}

/** Returns the number of deliveries. Each gets one of `answers`, of which '' is silence. */
export async function pull(
  stream: Stream,
  consumer: Consumer,
  batch: number = boundary([0, HUGE]) ?? pick([1, 3, 10]),
  answers = ['+ACK', '+ACK', '+ACK', '+ACK', '+TERM', '-NAK', '+WPI', ''],
): Promise<number> {
  const [link, span] = [anyLink(), begin()];
  const subject = `$JS.API.CONSUMER.MSG.NEXT.${stream.name}.${consumer.id}`;
  const option = boundary([{ no_wait: true }, { max_bytes: 1 }, { max_bytes: HUGE }], 8);
  const body = JSON.stringify({ batch, expires: PULL_MS * NS_PER_MS, ...option });
  consumer.pulls = (consumer.pulls ?? 0) + 1;
  const frames = await link.collect(
    (inbox) => link.publish(subject, body, { Id: span.id }, inbox),
    ({ status }, count) => status !== 0 || count >= batch,
  );
  const read = answered(span, link);
  const handled = deliveriesIn(stream, frames).map(async (delivery) => {
    stream.judge(pulled(stream.history, consumer, delivery, read));
    stream.judge(labelled(stream.history, consumer, delivery, read));
    const answer = pick(answers);
    const ack = { ...begin('a'), seq: delivery.seq, connections: read.connections };
    if (answer === '+ACK' || answer === '+TERM') consumer.acks.push(ack);
    if (answer === '+ACK') {
      // An empty reply is an acknowledgement too.
      const frame = await link.request(delivery.replyTo, boundary(['']) ?? answer, { Id: ack.id });
      if (frame?.status === 0) ack.ended = now();
      // One that is surely unsent excuses nothing.
      else if (frame) consumer.acks.splice(consumer.acks.indexOf(ack), 1);
    } else if (answer !== '') link.publish(delivery.replyTo, answer);
  });
  return (await Promise.all(handled)).length;
}

/** As an ordered consumer does, the history of a key, or the watch of a bucket. */
export async function watch(stream: Stream): Promise<void> {
  if (stream.config.retention !== 'limits') return;
  const [link, span] = [anyLink(), begin('w')];
  const filter = oneIn(2) ? stream.drawFilter() : undefined;
  const policy = pick<Policy>([
    'all',
    'last_per_subject',
    'by_start_sequence',
    pick(['last', 'new']),
  ]);
  const start =
    policy === 'by_start_sequence' ? (boundary([HUGE]) ?? drawSequence(stream)) : undefined;
  const config = {
    ack_policy: 'none',
    deliver_policy: policy,
    opt_start_seq: start,
    filter_subject: filter ?? (policy === 'all' ? undefined : `${stream.prefix}.*`),
    num_replicas: 1,
    mem_storage: true,
  };
  const create = (inbox: string) => {
    const body = { stream_name: stream.name, config: { ...config, deliver_subject: inbox } };
    void send(`CONSUMER.CREATE.${stream.name}`, body, span.id, link);
  };
  const frames = await link.collect(create, () => false, WATCH_MS);
  stream.judge(
    watched(
      stream.history,
      filter,
      deliveriesIn(stream, frames),
      answered(span, link),
      policy,
      start,
    ),
  );
}
