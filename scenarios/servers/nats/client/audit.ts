/** After the load: uses a stream once more, empties its consumers, and reads every replica. */
import { connect } from 'node:net';
import { drained } from '../judge/deliveries.ts';
import { counted, grouped } from '../judge/fields.ts';
import { isConfirmed, type Consumer } from '../judge/history.ts';
import { compared, copied, reached, retained, sequencesIn, type State } from '../judge/reads.ts';
import { idOf } from '../judge/writes.ts';
import { ask, begin, CODE, isClustered, links, now } from './api.ts';
import { inspect, pull } from './consume.ts';
import { TIMEOUT_MS, type Link } from './link.ts';
import { peersIn } from './operate.ts';
import { publish } from './publish.ts';
import { fromLeader, fromReplica, get, info } from './read.ts';
import type { Stream } from './stream.ts';

interface Monitored {
  readonly account_details?: { stream_detail?: { name: string; state: State }[] }[];
}

/** With `max_ack_pending: 1`, each message needs a pull of its own. */
const MOST_PULLS = 50;
/** A write in every audit would never let the replicas come to rest. */
const written = new WeakSet<Stream>();

export async function audit(stream: Stream): Promise<void> {
  const { history, name, copy } = stream;
  stream.doubts.clear();
  const first = await info(stream);
  if (history.deletion || first.error?.err_code === CODE.noStream) return;
  stream.judge(reached(`a request for the state of ${name}`, first.state !== undefined));
  if (!first.state) return;
  if (written.has(stream) || (await publish(stream))) written.add(stream);
  stream.judge(reached(`a message to ${name}`, written.has(stream)));
  await Promise.all(history.consumers.filter(isConfirmed).map((one) => drain(stream, one)));

  const reply = await info(stream);
  stream.judge(reached(`a request for the state of ${name}`, reply.state !== undefined));
  if (!reply.state) return;
  stream.judge(retained(history, reply.state, reply.read));
  stream.judge(counted(history, reply.state, reply.read));
  if (isClustered && !stream.isRegrouping)
    stream.judge(grouped(history, peersIn(reply), reply.read));
  const queries = [
    ...sequencesIn(reply.state).map((seq) => ({ seq })),
    ...stream.subjects.map((subject) => ({ last_by_subj: subject })),
  ];
  const judged = await judgedLinks();
  // A mirror, or a server that is not judged, also answers direct gets through the other servers.
  const getter = copy || judged.length < links.length ? fromLeader : fromReplica;
  await Promise.all(
    judged.flatMap((link) => queries.map((query) => get(stream, getter, query, link))),
  );
  const peers = peersIn(reply).filter((peer) => judged.some(({ host }) => host === peer));
  if (peers.length > 1) {
    const states = peers.map(async (host) => [host, await stateOn(host, name)] as const);
    stream.judge(compared(history, new Map(await Promise.all(states))));
  }
  if (copy && isConfirmed(copy)) await readCopy(stream, copy.id);
}

async function drain(stream: Stream, consumer: Consumer): Promise<void> {
  const exists = await inspect(stream, consumer);
  if (consumer.deletion || exists === false) return;
  const request = `a request for the state of ${consumer.id}`;
  stream.judge(reached(request, exists === true, 'consumer'));
  if (!exists) return;
  const span = begin();
  for (let i = 0; i < MOST_PULLS; i++)
    if ((await pull(stream, consumer, 100, ['+ACK'])) === 0) break;
  const { num_pending: pending } = await ask(`CONSUMER.INFO.${stream.name}.${consumer.id}`);
  stream.judge(reached(request, pending !== undefined, 'consumer'));
  stream.judge(drained(stream.history, consumer, { ...span, ended: now() }, pending));
}

async function readCopy(stream: Stream, name: string): Promise<void> {
  const { state, read } = await ask(`STREAM.INFO.${name}`, { deleted_details: true });
  const replies = await Promise.all(
    (state ? sequencesIn(state) : []).map((seq) => fromLeader(name, { seq })),
  );
  stream.judge(
    copied(
      stream.history,
      replies.flatMap(([found]) => (found ? idOf(found) : [])),
      read,
    ),
  );
}

/** After a disk error a server may stop its replicas until its restart, if it says so. */
async function judgedLinks(): Promise<readonly Link[]> {
  const suspect = process.env['BAD_DISK'];
  if (suspect === undefined) return links;
  const [health, summary] = await Promise.all([
    monitor(suspect, 'healthz'),
    monitor(suspect, 'jsz'),
  ]);
  const isServing = /^\S+ 200/.test(health) && !/"disabled": *true/.test(summary);
  return links.filter(({ host }) => isServing || host !== suspect);
}

async function monitor(host: string, path: string): Promise<string> {
  let text = '';
  const socket = connect({ host, port: 8222, timeout: TIMEOUT_MS });
  socket.on('data', (bytes: Buffer) => (text += bytes.toString()));
  socket.on('error', () => {}).on('timeout', () => socket.destroy());
  socket.write(`GET /${path} HTTP/1.0\r\n\r\n`);
  await new Promise((resolve) => socket.on('close', resolve));
  return text;
}

/** Only the monitoring port tells a follower's own state. */
async function stateOn(host: string, stream: string): Promise<State | undefined> {
  const text = await monitor(host, 'jsz?streams=true');
  try {
    const { account_details: accounts = [] } = JSON.parse(
      text.slice(text.indexOf('{')),
    ) as Monitored;
    return accounts.flatMap((one) => one.stream_detail ?? []).find(({ name }) => name === stream)
      ?.state;
  } catch {
    // A fault has cut the reply short.
    return undefined;
  }
}
