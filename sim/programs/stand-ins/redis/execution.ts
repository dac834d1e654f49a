/**
 * Runs commands: checks whether they are allowed, propagates writes, and serves blocked clients.
 */
import { noteCommand } from './answers.ts';
import type { Blocked, Client } from './client.ts';
import type { TypeName } from './database.ts';
import { refuseIfMissing } from './missing.ts';
import type { Call, Command, Server } from './server.ts';
import { refuseCommand } from './refusals.ts';
import { errorReply, nothing, ReplyError, status, type Reply } from './reply.ts';

/** The commands that run at once before AUTH, inside MULTI, and while subscribed. */
const withoutPassword = new Set(['auth', 'hello', 'quit', 'reset']);
const notQueued = new Set(['multi', 'exec', 'discard', 'watch', 'quit', 'reset']);
const whileSubscribed = new Set([
  'subscribe',
  'unsubscribe',
  'psubscribe',
  'punsubscribe',
  'ssubscribe',
  'sunsubscribe',
  'ping',
  'quit',
  'reset',
]);

const queued = status('QUEUED');

/** Handles a command from a client. The caller flushes the server after the last one. */
export function receive(server: Server, client: Client, args: string[]): void {
  if (client.blocked !== undefined || server.pause.holds(client)) {
    client.held.push(args);
    return;
  }
  const reply = answer(server, client, args);
  if (reply === undefined) {
    client.held.unshift(args);
    return;
  }
  if (reply !== queued) noteCommand(server, client, args, reply);
  client.offset = server.replication.writeOffset;
  if (client.replies === 'on') client.send(reply);
  if (client.replies === 'skipping') client.replies = 'on';
  if (client.replies === 'skip') client.replies = 'skipping';
  serveBlocked(server);
}

/** Returns undefined if the command has to wait for the end of a pause. */
function answer(server: Server, client: Client, args: string[]): Reply | undefined {
  const name = (args[0] ?? '').toLowerCase();
  client.lastCommand = name;
  try {
    const command = findCommand(server, name, args);
    admit(server, client, name, command);
    const { pause } = server;
    if (pause.isOn && pause.postpones(client, mayReplicate(server, client, name))) return undefined;
    server.commandCount += 1;
    if (client.queue !== undefined && !notQueued.has(name)) {
      client.queue.push(args);
      return queued;
    }
    return perform(server, client, command, args, client.queue === undefined);
  } catch (error) {
    if (!(error instanceof ReplyError)) throw error;
    if (client.queue !== undefined && name !== 'multi' && name !== 'watch') {
      client.queueFailed = true;
    }
    return errorReply(error.message);
  }
}

function mayReplicate(server: Server, client: Client, name: string): boolean {
  const names = name === 'exec' ? (client.queue ?? []).map(([first = '']) => first) : [name];
  return names.some((one) => {
    const flags = server.commands[one.toLowerCase()]?.flags ?? [];
    return flags.includes('write') || flags.includes('may_replicate');
  });
}

/** Ends a pause, and runs the commands that have waited. */
export function unpause(server: Server): void {
  for (const client of server.pause.end()) runHeld(server, client);
  server.replication.primary?.resume();
}

/** Looks up a command. Throws if it is unknown or has the wrong number of arguments. */
export function findCommand(server: Server, name: string, args: readonly string[]): Command {
  const { commands } = server;
  const command = Object.hasOwn(commands, name) ? commands[name] : undefined;
  if (command === undefined) {
    refuseIfMissing(name);
    const rest = args.slice(1).map((arg) => `'${arg.slice(0, 128)}' `);
    const shown = rest.join('').slice(0, 128);
    const called = (args[0] ?? '').slice(0, 128);
    throw new ReplyError(`ERR unknown command '${called}', with args beginning with: ${shown}`);
  }
  const { arity } = command;
  if (arity < 0 ? args.length < -arity : args.length !== arity) {
    throw new ReplyError(`ERR wrong number of arguments for '${name}' command`);
  }
  return command;
}

function admit(server: Server, client: Client, name: string, command: Command): void {
  if (!client.authenticated && !withoutPassword.has(name)) {
    throw new ReplyError('NOAUTH Authentication required.');
  }
  if (client.version === 2 && client.subscriptionCount > 0 && !whileSubscribed.has(name)) {
    throw new ReplyError(
      `ERR Can't execute '${name}': only (P|S)SUBSCRIBE / (P|S)UNSUBSCRIBE / PING / QUIT / RESET ` +
        'are allowed in this context',
    );
  }
  if (command.flags.includes('write')) checkWritable(server);
  if (!server.isReplaying) refuseCommand(client, name, command);
}

/** Throws if the server accepts no writes from clients now. */
export function checkWritable({ isReplaying, replication, dump }: Server): void {
  if (isReplaying) return;
  if (replication.primary !== undefined) {
    throw new ReplyError("READONLY You can't write against a read only replica.");
  }
  if (dump.failedAt !== undefined && dump.isEnabled) {
    throw new ReplyError(
      "MISCONF Redis is configured to save RDB snapshots, but it's currently unable to persist " +
        'to disk.',
    );
  }
  if (replication.lacksReplicas)
    throw new ReplyError('NOREPLICAS Not enough good replicas to write.');
}

/** Runs a command that has passed all checks, and propagates its writes. */
export function perform(
  server: Server,
  client: Client,
  command: Command,
  args: readonly string[],
  mayBlock: boolean,
): Reply {
  const isWrite = command.flags.includes('write');
  const run = (call: Call): Reply => command.run(call, ...args.slice(1));
  return runAndPropagate(server, client, args, mayBlock, isWrite, run);
}

/** Calls `body`, and propagates the command if it changed any data. */
function runAndPropagate(
  server: Server,
  client: Client,
  args: readonly string[],
  mayBlock: boolean,
  propagates: boolean,
  body: (call: Call) => Reply,
): Reply {
  const database = server.database(client);
  const call: Call = { server, client, database, mayBlock, propagateAs: undefined };
  const before = server.changes;
  const reply = body(call);
  if (propagates && server.changes !== before)
    server.propagate(database.index, call.propagateAs ?? [args]);
  return reply;
}

/** Serves keys in the order in which they changed, and each key's clients in order of arrival. */
function serveBlocked(server: Server): void {
  // A replica loads its data as one transaction.
  if (server.isInTransaction) return;
  const served: Client[] = [];
  // Serving a client can change further keys, which are appended to the list.
  for (const [database, key] of server.ready) {
    for (const client of server.blocked) {
      if (server.database(client) !== database || !client.blocked?.keys.includes(key)) continue;
      const reply = attempted(client.blocked, [key]);
      if (reply === undefined) continue;
      unblock(server, client, reply);
      served.push(client);
    }
  }
  if (server.ready.length > 0) server.ready.length = 0;
  for (const client of served) runHeld(server, client);
}

/** Tries a blocked client's command once more. */
export function retry(server: Server, client: Client): void {
  const reply = client.blocked && attempted(client.blocked, []);
  if (reply !== undefined) release(server, client, reply);
}

function attempted({ attempt }: Blocked, keys: readonly string[]): Reply | undefined {
  try {
    return attempt(keys);
  } catch (error) {
    if (!(error instanceof ReplyError)) throw error;
    return errorReply(error.message);
  }
}

/** Unblocks a client with this reply, and runs the commands that it has sent meanwhile. */
export function release(server: Server, client: Client, reply: Reply): void {
  unblock(server, client, reply);
  runHeld(server, client);
}

function unblock(server: Server, client: Client, reply: Reply): void {
  client.blocked?.timeout?.cancel();
  client.blocked = undefined;
  client.offset = server.replication.writeOffset;
  server.blocked.delete(client);
  client.send(reply);
}

function runHeld(server: Server, client: Client): void {
  client.activeAt = server.now();
  while (client.blocked === undefined && !client.closing && !server.pause.holds(client)) {
    const next = client.held.shift();
    if (next === undefined) return;
    receive(server, client, next);
  }
}

/** Returns undefined if the command must block. On a retry, `keys` has only the changed key. */
export type Attempt = (call: Call, keys: readonly string[]) => Reply | undefined;

/**
 * Blocks the client until `attempt` returns a reply. After `timeoutMs` (0 means never), replies
 * with `otherwise`. If `type` is given, a key that gets a value of another type does not unblock
 * the client.
 */
export function waitFor(
  call: Call,
  { keys, type }: { readonly keys: readonly string[]; readonly type?: TypeName },
  timeoutMs: number,
  attempt: Attempt,
  otherwise: () => Reply,
): Reply {
  const { server, client, database } = call;
  const found = attempt(call, keys);
  if (found !== undefined) return found;
  if (!call.mayBlock) return otherwise();
  const again = (changed: readonly string[]) => {
    if (type && !changed.some((key) => database.find(key)?.type === type)) return undefined;
    let reply: Reply | undefined;
    runAndPropagate(server, client, [], false, true, (later) => {
      reply = attempt(later, changed);
      return nothing;
    });
    return reply;
  };
  const giveUp = () => release(server, client, otherwise());
  const timeout = timeoutMs === 0 ? undefined : server.timing.after(timeoutMs, giveUp);
  client.blocked = { keys, attempt: again, otherwise, timeout };
  server.blocked.add(client);
  return nothing;
}
