/** The ways to write a message. */
import { acknowledged, contradicted } from '../judge/fields.ts';
import { isConfirmed, matches, type Write } from '../judge/history.ts';
import { confirmed, declined, duplicate, refused } from '../judge/writes.ts';
import { anyLink, begin, CODE, isClustered, now, replyIn, since } from './api.ts';
import { below, boundary, HUGE, oneIn, pick } from './draw.ts';
import { NO_RESPONDERS, type Headers } from './link.ts';
import type { Stream } from './stream.ts';

/** The refusals of a full stream with `discard: new`. */
const FULL = /^maximum (?:messages|bytes)/;

/** A message of this size fits no block of the smallest size. */
const BLOCK_BYTES = 32_000;

function drawBody({ config, padding }: Stream, id: string): string {
  const { max_msg_size: limit = -1 } = config;
  const size = limit > 0 ? limit : BLOCK_BYTES;
  const odd = ['', `${id} \r\n\0\xff`, id.padEnd(size + below(2))];
  return boundary(odd, 10) ?? id + ' '.repeat(below(Math.min(padding, size)));
}

const nameOf = ({ id, body }: Write): Headers => (body === '' ? { Id: id } : {});

function newWrite(stream: Stream, more: Partial<Write> = {}): Write {
  const span = begin('m');
  const body = drawBody(stream, span.id);
  const write = { ...span, subject: pick(stream.subjects), body, ...more };
  stream.history.writes.set(write.id, write);
  return write;
}

/** True if the stream has stored or refused it. */
async function submit(
  stream: Stream,
  write: Write,
  link = anyLink(),
  more: Headers = {},
): Promise<boolean> {
  const { subject, body, key, expects, rollup, ttlMs } = write;
  const frame = await link.request(subject, body, {
    'Nats-Msg-Id': key,
    [`Nats-Expected-Last-${expects?.of === 'subject' ? 'Subject-' : ''}Sequence`]: expects?.seq,
    'Nats-Rollup': rollup,
    'Nats-TTL': ttlMs && `${ttlMs}ms`,
    ...nameOf(write),
    ...more,
  });
  const reply = replyIn(frame);
  const { error, seq = 0 } = reply ?? {};
  const isRefused =
    error?.err_code === CODE.wrongSequence ||
    error?.err_code === CODE.tooLarge ||
    FULL.test(error?.description ?? '');
  if (isRefused) stream.judge(declined(stream.history, write));
  const last = /^wrong last sequence: (\d+)/.exec(error?.description ?? '')?.[1];
  if (last && !isClustered) stream.judge(contradicted(stream.history, write, Number(last), now()));
  if (frame?.status === NO_RESPONDERS) stream.judge(refused(write));
  if (reply === undefined || error) return isRefused;
  if (stream.history.deletion === undefined)
    stream.judge((reply.duplicate ? duplicate : confirmed)(stream.history, write, seq, now()));
  stream.judge(acknowledged(stream.history, write, reply));
  return true;
}

export const publish = (stream: Stream, more?: Partial<Write>): Promise<boolean> =>
  submit(stream, newWrite(stream, more));

export function lastSequence({ history }: Stream, filter?: string): number {
  const known = [...history.stored.values()].filter(({ subject }) => matches(filter, subject));
  return Math.max(0, ...known.map(({ seq }) => seq));
}

/** One that the stream has given out, or the next. */
export function drawSequence(stream: Stream): number {
  const { first_seq: first = 1 } = stream.config;
  const last = Math.max(first - 1, lastSequence(stream));
  return boundary([1, first, Math.max(1, last), last + 1]) ?? first + below(last - first + 2);
}

export function burst(stream: Stream): Promise<unknown> {
  const link = anyLink();
  return Promise.all(
    Array.from({ length: 2 + below(6) }, () => submit(stream, newWrite(stream), link)),
  );
}

/** Sends a new id, or an earlier one again: most often one that got no reply. */
export function deduplicate(stream: Stream): Promise<unknown> {
  const earlier = [...stream.history.writes.values()].filter(({ key }) => key !== undefined);
  const last = earlier.at(-1);
  if (last === undefined || oneIn(3)) return publish(stream, { key: begin('k').id });
  const { key = '', subject } = isConfirmed(last) || oneIn(3) ? pick(earlier) : last;
  return publish(stream, { key, subject });
}

/** One or two writers expect the same sequence. Of a subject, that is a key's create or update. */
export function compareAndSet(stream: Stream, of: 'stream' | 'subject'): Promise<unknown> {
  const subject = pick(stream.subjects);
  const last = lastSequence(stream, of === 'subject' ? subject : undefined);
  // Older servers take an expected 0 for the stream as no condition.
  const seq = Math.max(
    oneIn(4) ? (boundary([last + 1, HUGE]) ?? pick([0, drawSequence(stream) - 1])) : last,
    of === 'stream' ? 1 : 0,
  );
  const write = () =>
    publish(stream, { subject, expects: { of, seq }, ...(oneIn(3) && { key: begin('k').id }) });
  return Promise.all(Array.from({ length: 1 + below(2) }, write));
}

export function atomicBatch(stream: Stream): Promise<unknown> {
  if (!since(12)) return burst(stream);
  const [link, { id }] = [anyLink(), begin('b')];
  const batch = Array.from({ length: boundary([1]) ?? 2 + below(3) }, () => newWrite(stream));
  return Promise.all(
    batch.map(async (write, i) => {
      write.batch = batch;
      const headers = { ...nameOf(write), 'Nats-Batch-Id': id, 'Nats-Batch-Sequence': i + 1 };
      if (i + 1 < batch.length) link.publish(write.subject, write.body, headers);
      else await submit(stream, write, link, { ...headers, 'Nats-Batch-Commit': 1 });
    }),
  );
}
