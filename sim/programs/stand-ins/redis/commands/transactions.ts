/** Transactions: queued commands that run together, unless a watched key has changed. */
import { noteCommand } from '../answers.ts';
import type { Client } from '../client.ts';
import { allKeys, other } from '../command.ts';
import type { Commands, Run, Server } from '../server.ts';
import { checkWritable, findCommand, perform } from '../execution.ts';
import { refuseTransaction } from '../refusals.ts';
import { errorReply, noArray, ok, ReplyError, type Reply } from '../reply.ts';

/** Ends a transaction and unwatches its keys. */
export function forgetTransaction(server: Server, client: Client): void {
  client.queue = undefined;
  client.queueFailed = false;
  unwatch(server, client);
}

function unwatch(server: Server, client: Client): void {
  client.watched.clear();
  client.watchFailed = false;
  server.watching.delete(client);
}

const exec: Run = ({ server, client, database }) => {
  const { queue, queueFailed } = client;
  if (queue === undefined) throw new ReplyError('ERR EXEC without MULTI');
  // A watched key that has expired counts as changed. `find` detects the expiry.
  for (const [index, keys] of client.watched) {
    for (const key of keys) server.databases[index]?.find(key);
  }
  const { watchFailed } = client;
  forgetTransaction(server, client);
  if (!server.isReplaying) abortIfRefused(() => refuseTransaction(queue));
  if (queueFailed) {
    throw new ReplyError('EXECABORT Transaction discarded because of previous errors.');
  }
  abortIfRefused(() => checkQueuedWrites(server, queue));
  if (watchFailed) return noArray;
  return server.inTransaction(database.index, () =>
    queue.map((args) => {
      const reply = runQueued(server, client, args);
      noteCommand(server, client, args, reply);
      return reply;
    }),
  );
};

/** The server may have become a replica, or lost its replicas, since the writes were queued. */
function checkQueuedWrites(server: Server, queue: readonly (readonly string[])[]): void {
  const rows = queue.map(([name = '']) => server.commands[name.toLowerCase()]);
  if (rows.some((row) => row?.flags.includes('write'))) checkWritable(server);
}

function abortIfRefused(check: () => void): void {
  try {
    check();
  } catch (error) {
    if (!(error instanceof ReplyError)) throw error;
    throw new ReplyError(`EXECABORT Transaction discarded because of: ${error.message}`);
  }
}

function runQueued(server: Server, client: Client, args: readonly string[]): Reply {
  try {
    const command = findCommand(server, (args[0] ?? '').toLowerCase(), args);
    // Only a REPLICAOF in the same transaction can have changed this since it began.
    if (command.flags.includes('write') && server.replication.primary) checkWritable(server);
    return perform(server, client, command, args, false);
  } catch (error) {
    if (error instanceof ReplyError) return errorReply(error.message);
    throw error;
  }
}

const watch: Run = ({ server, client, database }, ...keys) => {
  if (client.queue !== undefined) throw new ReplyError('ERR WATCH inside MULTI is not allowed');
  const watched = client.watched.get(database.index) ?? new Set();
  for (const key of keys) {
    database.find(key);
    watched.add(key);
  }
  client.watched.set(database.index, watched);
  server.watching.add(client);
  return ok;
};

export const transactions: Commands = {
  multi: other(1, ({ client }) => {
    if (client.queue !== undefined) throw new ReplyError('ERR MULTI calls can not be nested');
    client.queue = [];
    return ok;
  }),
  exec: other(1, exec),
  discard: other(1, ({ server, client }) => {
    if (client.queue === undefined) throw new ReplyError('ERR DISCARD without MULTI');
    forgetTransaction(server, client);
    return ok;
  }),
  watch: { ...other(-2, watch), keys: allKeys },
  unwatch: other(1, ({ server, client }) => {
    unwatch(server, client);
    return ok;
  }),
};
