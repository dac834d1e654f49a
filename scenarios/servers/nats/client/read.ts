/** Reads messages and states of a stream, without a consumer. */
import { observe } from 'schism/observe';
import { gotBatch, type BatchQuery } from '../judge/batches.ts';
import { configured, dated, measured } from '../judge/fields.ts';
import type { Moment } from '../judge/history.ts';
import { described, got, listed, type Query } from '../judge/reads.ts';
import { headerIn, type Message } from '../judge/writes.ts';
import {
  answered,
  anyLink,
  ask,
  begin,
  CODE,
  isClustered,
  send,
  since,
  TIME_ORIGIN,
  type Reply,
} from './api.ts';
import { boundary, HUGE, oneIn, pick } from './draw.ts';
import type { Frame, Link } from './link.ts';
import { drawSequence } from './publish.ts';
import type { Stream } from './stream.ts';

/** Null if there is no such message, and undefined if the server did not say. */
type Getter = (
  name: string,
  query: Query,
  link?: Link,
) => Promise<[Message | null | undefined, Moment]>;

const END_OF_BATCH = 204;

const decoded = (base64 = ''): string => Buffer.from(base64, 'base64').toString('latin1');

export const fromLeader: Getter = async (name, query, link) => {
  const { message, error, read } = await ask(`STREAM.MSG.GET.${name}`, query, link);
  if (message === undefined) return [error?.err_code === CODE.noMessage ? null : undefined, read];
  return [
    {
      ...message,
      body: decoded(message.data),
      head: decoded(message.hdrs),
      time: Date.parse(message.time),
    },
    read,
  ];
};

/** Any replica may answer, also that of another server. */
export const fromReplica: Getter = async (name, query, link = anyLink()) => {
  const span = begin();
  const frame = await send(`DIRECT.GET.${name}`, query, span.id, link);
  const read = answered(span, link);
  if (frame?.status !== 0) return [frame?.status === 404 ? null : undefined, read];
  return [messageIn(frame), read];
};

function messageIn({ head, body }: Frame): Message {
  const subject = headerIn(head, 'Nats-Subject') ?? '';
  const seq = Number(headerIn(head, 'Nats-Sequence'));
  const time = Date.parse(headerIn(head, 'Nats-Time-Stamp') ?? '');
  return { subject, seq, body, head, time };
}

function drawQuery(stream: Stream): Query {
  const seq = boundary([HUGE], 10) ?? drawSequence(stream);
  const subject = stream.drawFilter();
  return pick<Query>([
    { seq },
    { last_by_subj: subject },
    { seq: boundary([0]) ?? seq, next_by_subj: subject },
  ]);
}

export async function get(
  stream: Stream,
  getter: Getter,
  query = drawQuery(stream),
  link?: Link,
): Promise<void> {
  const [found, read] = await getter(stream.name, query, link);
  if (found === undefined || stream.history.deletion) return;
  // A mirror answers the direct gets of its origin too, from what it holds itself.
  if (getter === fromReplica && stream.copy) return;
  const own = found && !stream.isOfNamesake(found.subject) ? found : null;
  stream.judge(got(stream.history, query, own, read));
  if (own) observe({ hasRead: true });
}

/** Reads consecutive messages, or the last of each subject, with one request. */
export async function getBatch(stream: Stream): Promise<void> {
  if (!since(11)) return get(stream, fromReplica);
  const link = anyLink();
  const span = begin();
  const filter = stream.drawFilter();
  const query: BatchQuery = oneIn(3)
    ? { multi_last: [filter] }
    : {
        seq: drawSequence(stream),
        next_by_subj: filter,
        batch: boundary([1, HUGE]) ?? pick([2, 10]),
      };
  const frames = await link.collect(
    (inbox) =>
      link.publish(
        `$JS.API.DIRECT.GET.${stream.name}`,
        JSON.stringify(query),
        { Id: span.id },
        inbox,
      ),
    ({ status }) => status !== 0,
  );
  if (frames.pop()?.status !== END_OF_BATCH || stream.history.deletion || stream.copy) return;
  const found = frames.map(messageIn).filter(({ subject }) => !stream.isOfNamesake(subject));
  stream.judge(gotBatch(stream.history, query, found, answered(span, link)));
}

export async function info(stream: Stream): Promise<Reply & { read: Moment }> {
  const { history, name } = stream;
  const reply = await ask(`STREAM.INFO.${name}`, { deleted_details: true, subjects_filter: '>' });
  const { config, state, error, cluster, read } = reply;
  if (config || error?.err_code === CODE.noStream)
    stream.judge(described(history, config?.description ?? null, read));
  if (state === undefined) return reply;
  // In a group without a leader, a replica may answer while it replays its log.
  const isLed = !isClustered || Boolean(cluster?.leader);
  const isOwn = history.configs.some(({ id }) => id === config?.description);
  if (!isLed || !isOwn || history.deletion) return { read };
  stream.judge(listed(history, state, read));
  stream.judge(measured(history, state, read));
  const [creation] = history.configs;
  const isCreatedOnce = history.creations === 1 && history.restoredAt < 0;
  stream.judge(
    dated(reply, isCreatedOnce ? creation : { ...creation, ended: Infinity }, read, TIME_ORIGIN),
  );
  if (config) stream.judge(configured(history, config, read));
  return reply;
}
