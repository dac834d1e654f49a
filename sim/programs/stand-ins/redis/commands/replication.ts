/** Replication commands, such as REPLICAOF, PSYNC and WAIT. */
import * as read from '../arguments.ts';
import { other } from '../command.ts';
import { retry, waitFor } from '../execution.ts';
import { notSimulated } from '../missing.ts';
import { PrimaryLink } from '../primary-link.ts';
import { errorReply, nothing, ok, ReplyError, status, type Reply } from '../reply.ts';
import type { Commands, Run, Server } from '../server.ts';
import { formatAddress, type Address } from '../settings.ts';

const unblocked = errorReply(
  'UNBLOCKED force unblock from blocking operation, instance state changed (master -> replica?)',
);

/** Makes the server a replica of this primary. */
export function follow(server: Server, primary: Address): void {
  const { replication } = server;
  const { offset } = replication.primary ?? replication;
  replication.primary?.close();
  replication.stop();
  for (const client of server.blocked) {
    client.send(unblocked);
    server.drop(client);
  }
  server.settings.replica_of = formatAddress(primary);
  replication.primary = new PrimaryLink(server, primary, offset);
}

function promote({ replication, settings }: Server): void {
  if (replication.primary === undefined) return;
  replication.primary.close();
  replication.stop();
  // Sentinel compares the offsets of replicas, also across a failover.
  replication.offset = replication.primary.offset;
  replication.primary = undefined;
  settings.replica_of = null;
}

const replicaOf: Run = ({ server }, host, given) => {
  if (host.toUpperCase() === 'NO' && given.toUpperCase() === 'ONE') {
    promote(server);
    return ok;
  }
  const port = read.integer(given, 'ERR Invalid master port');
  if (port < 0 || port > 65_535) throw new ReplyError('ERR Invalid master port');
  if (server.settings.replica_of === formatAddress({ host, port })) {
    return status('OK Already connected to specified master');
  }
  follow(server, { host, port });
  return ok;
};

const configure: Run = ({ server, client }, ...words) => {
  if (words.length % 2 !== 0) throw read.syntaxError();
  for (const [option, value] of read.pairs(words)) {
    switch (option.toLowerCase()) {
      case 'ack':
        server.replication.acknowledge(client, read.integer(value));
        for (const waiting of server.blocked) {
          if (waiting.blocked?.keys.length === 0) retry(server, waiting);
        }
        return nothing;
      case 'listening-port':
        client.listeningPort = read.integer(value);
        break;
      default:
        throw notSimulated(`REPLCONF ${option}`);
    }
  }
  return ok;
};

const synchronize: Run = ({ server: { replication }, client }) => {
  if (replication.primary?.isConnected === false) {
    throw new ReplyError("NOMASTERLINK Can't SYNC while not connected with my master");
  }
  replication.begin(client);
  return nothing;
};

/** WAIT: returns how many replicas have acknowledged this client's last command. */
const wait: Run = (call, count, timeoutMs) => {
  const { replication } = call.server;
  if (replication.primary !== undefined) {
    throw new ReplyError(
      'ERR WAIT cannot be used with replica instances. Please also note that since Redis 4.0 if ' +
        'a replica is configured to be writable (which is not the default) writes to replicas ' +
        'are just local and are not propagated.',
    );
  }
  const wanted = read.integer(count);
  const time = read.integer(timeoutMs, 'ERR timeout is not an integer or out of range');
  if (time < 0) throw new ReplyError('ERR timeout is negative');
  const { offset } = call.client;
  const reached = () => replication.countAt(offset);
  if (reached() < wanted && call.mayBlock) replication.ask();
  const attempt = () => (reached() >= wanted ? reached() : undefined);
  return waitFor(call, { keys: [] }, time, attempt, reached);
};

const role: Run = ({ server: { replication } }): Reply => {
  const { primary, offset } = replication;
  if (primary?.isConnected === true) {
    return ['slave', primary.host, primary.port, 'connected', primary.offset];
  }
  if (primary !== undefined) return ['slave', primary.host, primary.port, 'connect', -1];
  const online = replication.list().filter(({ state }) => state === 'online');
  return ['master', offset, online.map((one) => [one.host, `${one.port}`, `${one.offset}`])];
};

export const replicationCommands: Commands = {
  replicaof: other(3, replicaOf, 'noscript'),
  slaveof: other(3, replicaOf, 'noscript'),
  replconf: other(-1, configure, 'noscript'),
  psync: other(-3, synchronize, 'noscript'),
  wait: other(3, wait, 'noscript', 'blocking'),
  role: other(1, role, 'noscript'),
};
