/** Pub/sub commands. */
import { glob } from '../arguments.ts';
import type { Client } from '../client.ts';
import { other } from '../command.ts';
import type { Commands, Run, Server } from '../server.ts';
import { unknownSubcommand } from '../missing.ts';
import { push, type Reply } from '../reply.ts';

type Kind = 'channels' | 'patterns' | 'shardChannels';

const counted = (client: Client, kind: Kind) =>
  kind === 'shardChannels' ? client.shardChannels.size : client.subscriptionCount;

/** The client gets a separate confirmation for each name. */
const subscribe =
  (kind: Kind, word: string): Run =>
  ({ client }, ...names) => {
    const items = names.map((name) => {
      client[kind].add(name);
      return push(word, name, counted(client, kind));
    });
    return { kind: 'several', items };
  };

const unsubscribe =
  (kind: Kind, word: string): Run =>
  ({ client }, ...names) => {
    const chosen = names.length === 0 ? [...client[kind]] : names;
    if (chosen.length === 0) return push(word, null, counted(client, kind));
    const items = chosen.map((name) => {
      client[kind].delete(name);
      return push(word, name, counted(client, kind));
    });
    return { kind: 'several', items };
  };

export function unsubscribeAll(client: Client): void {
  client.channels.clear();
  client.patterns.clear();
  client.shardChannels.clear();
}

/** Returns the number of receivers. */
export function publish(server: Server, channel: string, message: string): number {
  let count = 0;
  const deliver = (client: Client, reply: Reply) => {
    client.send(reply);
    count += 1;
  };
  const clients = [...server.clients.values()];
  for (const client of clients) {
    if (client.channels.has(channel)) deliver(client, push('message', channel, message));
  }
  for (const client of clients) {
    for (const pattern of client.patterns) {
      if (glob(pattern)(channel)) deliver(client, push('pmessage', pattern, channel, message));
    }
  }
  return count;
}

const publishToShard: Run = ({ server }, channel, message) => {
  const listeners = [...server.clients.values()].filter(({ shardChannels }) =>
    shardChannels.has(channel),
  );
  for (const client of listeners) client.send(push('smessage', channel, message));
  return listeners.length;
};

/** Propagates the message to replicas. Their subscribers receive it, but are not counted. */
const replicated =
  (name: string, run: Run): Run =>
  (call, channel, message) => {
    const { server, database } = call;
    if (server.replication.primary === undefined || server.isReplaying) {
      server.propagate(database.index, [[name, channel, message]]);
    }
    return run(call, channel, message);
  };

const publishToAll: Run = ({ server }, channel, message) => publish(server, channel, message);

const state: Run = ({ server }, subcommand, ...names) => {
  const clients = [...server.clients.values()];
  const listeners = (kind: Kind, name: string) =>
    clients.filter((client) => client[kind].has(name)).length;
  const active = (kind: Kind) =>
    [...new Set(clients.flatMap((client) => [...client[kind]]))].filter(glob(names[0] ?? '*'));
  switch (subcommand.toUpperCase()) {
    case 'CHANNELS':
      return active('channels');
    case 'SHARDCHANNELS':
      return active('shardChannels');
    case 'NUMSUB':
      return names.flatMap((name) => [name, listeners('channels', name)]);
    case 'SHARDNUMSUB':
      return names.flatMap((name) => [name, listeners('shardChannels', name)]);
    case 'NUMPAT':
      return new Set(clients.flatMap(({ patterns }) => [...patterns])).size;
    default:
      throw unknownSubcommand('pubsub', subcommand);
  }
};

export const subscriptions: Commands = {
  subscribe: other(-2, subscribe('channels', 'subscribe'), 'noscript'),
  psubscribe: other(-2, subscribe('patterns', 'psubscribe'), 'noscript'),
  ssubscribe: other(-2, subscribe('shardChannels', 'ssubscribe'), 'noscript'),
  unsubscribe: other(-1, unsubscribe('channels', 'unsubscribe'), 'noscript'),
  punsubscribe: other(-1, unsubscribe('patterns', 'punsubscribe'), 'noscript'),
  sunsubscribe: other(-1, unsubscribe('shardChannels', 'sunsubscribe'), 'noscript'),
  publish: other(3, replicated('PUBLISH', publishToAll), 'may_replicate'),
  spublish: other(3, replicated('SPUBLISH', publishToShard), 'may_replicate'),
  pubsub: other(-2, state),
};
