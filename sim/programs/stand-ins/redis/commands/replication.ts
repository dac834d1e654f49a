/** Who follows whom, and waiting until replicas have a write. */
import * as read from '../arguments.ts';
import { other } from '../command.ts';
import type { Commands, Run, Server } from '../server.ts';
import { retry, waitFor } from '../execution.ts';
import { PrimaryLink } from '../primary-link.ts';
import { hostOf } from '../replication.ts';
import { nothing, ok, Refusal, type Reply } from '../reply.ts';

/** Follows a primary, or nobody any more. */
export function follow(server: Server, primary?: { host: string; port: number }): void {
  const { replication } = server;
  const { primary: before } = replication;
  if (before !== undefined && before.host === primary?.host && before.port === primary.port) return;
  before?.close();
  replication.primary =
    primary === undefined ? undefined : new PrimaryLink(server, primary.host, primary.port);
}

const replicaOf: Run = ({ server }, host, port) => {
  if (host.toUpperCase() === 'NO' && port.toUpperCase() === 'ONE') follow(server);
  else {
    const number = read.integer(port, 'ERR Invalid master port');
    if (number < 0 || number > 65_535) throw new Refusal('ERR Invalid master port');
    follow(server, { host, port: number });
  }
  return ok;
};

const configure: Run = ({ server, client }, ...words) => {
  const [option = '', value = ''] = words;
  switch (option.toLowerCase()) {
    case 'ack':
      if (client.replica !== undefined) client.replica.acknowledged = read.integer(value);
      for (const waiting of server.blocked) {
        if (waiting.blocked?.keys.size === 0) retry(server, waiting);
      }
      return nothing;
    case 'listening-port':
      client.listeningPort = read.integer(value);
      return ok;
    default:
      return ok;
  }
};

/** How many replicas have everything that has been written until now. */
const wait: Run = (call, count, timeoutMs) => {
  const { server } = call;
  const { replication } = server;
  if (replication.primary !== undefined) {
    throw new Refusal(
      'ERR WAIT cannot be used with replica instances. Please also note that writes to replicas ' +
        'are just local and are not propagated.',
    );
  }
  const wanted = read.integer(count);
  const time = read.integer(timeoutMs, 'ERR timeout is not an integer or out of range');
  if (time < 0) throw new Refusal('ERR timeout is negative');
  const { offset } = replication;
  const reached = () =>
    replication.replicas.filter(({ replica }) => (replica?.acknowledged ?? 0) >= offset).length;
  if (reached() < wanted) replication.ask();
  return waitFor(call, [], time, () => (reached() >= wanted ? reached() : undefined), reached);
};

const role: Run = ({ server: { replication } }): Reply => {
  const { primary, replicas, offset } = replication;
  if (primary !== undefined) {
    const state = primary.isConnected ? 'connected' : 'connect';
    return ['slave', primary.host, primary.port, state, primary.offset];
  }
  const known = replicas.map(({ address, replica }) => [
    hostOf(address),
    String(replica?.port ?? 0),
    String(replica?.acknowledged ?? 0),
  ]);
  return ['master', offset, known];
};

export const replicationCommands: Commands = {
  replicaof: other(3, replicaOf, 'noscript'),
  slaveof: other(3, replicaOf, 'noscript'),
  replconf: other(-1, configure, 'noscript'),
  psync: other(
    -3,
    ({ server, client }) => {
      server.replication.begin(client);
      return nothing;
    },
    'noscript',
  ),
  wait: other(3, wait, 'noscript', 'blocking'),
  role: other(1, role, 'noscript'),
};
