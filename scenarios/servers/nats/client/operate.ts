/** The commands of an operator. */
import { isConfirmed, type Config, type Removal } from '../judge/history.ts';
import { anyLink, ask, begin, isClustered, now, replyIn, type Reply } from './api.ts';
import { below, boundary, HUGE, oneIn, pick } from './draw.ts';
import { drawSequence, lastSequence, publish } from './publish.ts';
import { info } from './read.ts';
import type { Stream } from './stream.ts';

/** Creating a stream is idempotent, so the client repeats this until it is confirmed. */
export function create(stream: Stream): Promise<unknown> {
  stream.history.creations++;
  return stream.command(stream.history.configs[0], `STREAM.CREATE.${stream.name}`, stream.config);
}

export async function update(stream: Stream, changes: Partial<Config>): Promise<void> {
  const span = begin();
  stream.config = { ...stream.config, ...changes, description: span.id };
  const entry = { ...span, ...stream.config };
  stream.history.configs.push(entry);
  await stream.command(entry, `STREAM.UPDATE.${stream.name}`, stream.config);
}

export async function deleteStream(stream: Stream): Promise<boolean> {
  const { history, name } = stream;
  history.deletion = begin();
  const outcome = await stream.command(history.deletion, `STREAM.DELETE.${name}`);
  if (outcome === 'unsent') history.deletion = undefined;
  return outcome === 'done';
}

async function remove(stream: Stream, removal: Removal, path: string, body: object): Promise<void> {
  const { removals } = stream.history;
  removals.push(removal);
  const outcome = await stream.command(removal, `STREAM.${path}.${stream.name}`, body);
  if (outcome === 'unsent') removals.splice(removals.indexOf(removal), 1);
}

export function purge(stream: Stream): Promise<void> {
  const filter = oneIn(2) && { filter: stream.drawFilter() };
  const seq = drawSequence(stream);
  const keep = boundary([HUGE]) ?? 1 + below(3);
  const [range, body] = pick([
    [{}, boundary([{ seq: 0 }, { keep: 0 }]) ?? {}],
    [{ below: seq }, { seq }],
    [{ keep }, { keep }],
  ]);
  return remove(stream, { ...begin(), ...filter, ...range }, 'PURGE', { ...filter, ...body });
}

export function deleteMessage(stream: Stream): Promise<void> {
  const last = lastSequence(stream);
  const seq = boundary([0, HUGE], 10) ?? pick([Math.max(1, last - below(2)), drawSequence(stream)]);
  return remove(stream, { ...begin(), only: seq }, 'MSG.DELETE', { seq, no_erase: oneIn(2) });
}

export const peersIn = ({ cluster }: Reply): string[] =>
  cluster?.leader ? [cluster.leader, ...(cluster.replicas ?? []).map(({ name }) => name)] : [];

/** A careful operator changes a group only if it is complete and current. Otherwise: no peers. */
async function healthyPeers(stream: Stream): Promise<string[]> {
  const reply = await info(stream);
  const peers = peersIn(reply);
  const lags = reply.cluster?.replicas?.some(({ current, lag }) => !current || lag);
  const isSettled = peers.length === stream.config.num_replicas && !stream.isRegrouping;
  return isSettled && !lags ? peers : [];
}

export async function scale(stream: Stream): Promise<void> {
  const wanted = pick([1, 2, 3].filter((count) => count !== stream.config.num_replicas));
  if ((await healthyPeers(stream)).length === 0) return;
  await update(stream, { num_replicas: wanted });
  stream.isRegrouping = !stream.history.configs.slice(-1).every(isConfirmed);
}

export async function removePeer(stream: Stream): Promise<void> {
  const peers = await healthyPeers(stream);
  if (peers.length < 2) return;
  // The reply does not say when the replacement has its copy.
  stream.isRegrouping = true;
  await stream.command(begin(), `STREAM.PEER.REMOVE.${stream.name}`, { peer: pick(peers) });
}

export async function addCopy(stream: Stream): Promise<void> {
  const { name, retention, num_replicas } = stream.config;
  if (stream.copy || retention !== 'limits' || name !== stream.prefix) return;
  stream.copy = begin('copy');
  const origin = oneIn(2) ? { mirror: { name } } : { sources: [{ name }] };
  const config = { name: stream.copy.id, num_replicas, allow_rollup_hdrs: true, ...origin };
  await stream.command(stream.copy, `STREAM.CREATE.${config.name}`, config);
}

/** Undefined unless all of it arrives. */
export async function snapshot(
  stream: Stream,
  hasConsumers = true,
): Promise<(Reply & { chunks: string[] }) | undefined> {
  const link = anyLink();
  let asked: Promise<Reply> | undefined;
  const frames = await link.collect(
    (inbox) => {
      const body = { deliver_subject: inbox, no_consumers: !hasConsumers, jsck: oneIn(2) };
      asked = ask(`STREAM.SNAPSHOT.${stream.name}`, body, link);
    },
    ({ replyTo, body }) => {
      if (replyTo) link.publish(replyTo, '');
      return body === '';
    },
  );
  const [reply, last] = [await asked, frames.at(-1)];
  const isWhole = frames.length > 1 && last?.body === '' && last.status < 300;
  return isWhole ? { ...reply, chunks: frames.map(({ body }) => body) } : undefined;
}

/** Whether no late request or lone replica can meddle with a new stream of its name. */
export const isReplaceable = ({ history, copy, isRegrouping }: Stream): boolean =>
  !history.hasOpenCommand &&
  !copy &&
  !isRegrouping &&
  (!isClustered || history.configs.every(({ num_replicas }) => num_replicas === 3));

/** Deletes the stream and restores it from a snapshot. Then its history has to hold again. */
export async function restore(stream: Stream): Promise<void> {
  const { history, name } = stream;
  if (stream.config.retention !== 'limits' || !isReplaceable(stream)) return;
  // A snapshot that has this last write has all that came before.
  await publish(stream);
  const writes = [...history.writes.values()];
  if (!writes.every((write) => isConfirmed(write) || write.isRefused)) return;
  const { state, chunks = [] } = (await snapshot(stream, false)) ?? {};
  if (!state || state.last_seq !== writes.at(-1)?.seq || !(await deleteStream(stream))) return;
  const link = anyLink();
  const { deliver_subject: subject } = await ask(
    `STREAM.RESTORE.${name}`,
    { config: stream.config, state },
    link,
  );
  let reply: Reply | undefined;
  for (const chunk of chunks) {
    const frame = subject ? await link.request(subject, chunk) : undefined;
    if (frame?.status !== 0 || frame.body.startsWith('-ERR')) break;
    reply = replyIn(frame);
  }
  if (reply?.state === undefined || reply.error) return stream.abandon();
  for (const consumer of history.consumers) consumer.deletion ??= history.deletion;
  history.deletion = undefined;
  history.restoredAt = now();
}
