/** From a client's words to the answer: what may run now, and who hears of it. */
import type { Blocked, Client } from './client.ts';
import type { TypeName } from './database.ts';
import { refuseIfMissing } from './missing.ts';
import { maxDelayMs } from './settings.ts';
import type { Call, Command, Server } from './server.ts';
import { errorReply, nothing, Refusal, status, type Reply } from './reply.ts';

/** What a client with few rights may still say. */
const withoutPassword = new Set(['auth', 'hello', 'quit', 'reset']);
const inTransaction = new Set(['multi', 'exec', 'discard', 'watch', 'quit', 'reset']);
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

/** A command that has arrived. The caller flushes the server when it has no more of them. */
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
  client.offset = server.replication.writeOffset;
  if (client.replies === 'on') client.send(reply);
  if (client.replies === 'skipping') client.replies = 'on';
  if (client.replies === 'skip') client.replies = 'skipping';
  serveBlocked(server);
}

/** Undefined: the command has to wait for the end of a pause. */
function answer(server: Server, client: Client, args: string[]): Reply | undefined {
  const name = (args[0] ?? '').toLowerCase();
  client.lastCommand = name;
  try {
    const command = findCommand(server, name, args);
    admit(server, client, name, command);
    const { pause } = server;
    if (pause.isOn && pause.postpones(client, mayReplicate(server, client, name))) return undefined;
    server.commandCount += 1;
    if (client.queue !== undefined && !inTransaction.has(name)) {
      client.queue.push(args);
      return status('QUEUED');
    }
    return perform(server, client, command, args, client.queue === undefined);
  } catch (error) {
    if (!(error instanceof Refusal)) throw error;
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

/** The command's row, if it exists and has as many arguments as it needs. */
export function findCommand(server: Server, name: string, args: readonly string[]): Command {
  const { commands } = server;
  const command = Object.hasOwn(commands, name) ? commands[name] : undefined;
  if (command === undefined) {
    refuseIfMissing(name);
    const rest = args.slice(1).map((arg) => `'${arg.slice(0, 128)}' `);
    const shown = rest.join('').slice(0, 128);
    const called = (args[0] ?? '').slice(0, 128);
    throw new Refusal(`ERR unknown command '${called}', with args beginning with: ${shown}`);
  }
  const { arity } = command;
  if (arity < 0 ? args.length < -arity : args.length !== arity) {
    throw new Refusal(`ERR wrong number of arguments for '${name}' command`);
  }
  return command;
}

function admit(server: Server, client: Client, name: string, command: Command): void {
  if (!client.authenticated && !withoutPassword.has(name)) {
    throw new Refusal('NOAUTH Authentication required.');
  }
  if (client.version === 2 && client.subscriptionCount > 0 && !whileSubscribed.has(name)) {
    throw new Refusal(
      `ERR Can't execute '${name}': only (P|S)SUBSCRIBE / (P|S)UNSUBSCRIBE / PING / QUIT / RESET ` +
        'are allowed in this context',
    );
  }
  if (command.flags.includes('write')) checkWritable(server);
}

/** Throws if the server accepts no writes from clients now. */
export function checkWritable({ obeys, replication, dump }: Server): void {
  if (obeys) return;
  if (replication.primary !== undefined) {
    throw new Refusal("READONLY You can't write against a read only replica.");
  }
  if (dump.failedAt !== undefined && dump.isEnabled) {
    throw new Refusal(
      "MISCONF Redis is configured to save RDB snapshots, but it's currently unable to persist " +
        'to disk.',
    );
  }
  if (replication.lacksReplicas) throw new Refusal('NOREPLICAS Not enough good replicas to write.');
}

/** Runs a command that may run; what it has changed is told to replicas and to the file. */
export function perform(
  server: Server,
  client: Client,
  command: Command,
  args: readonly string[],
  mayWait: boolean,
): Reply {
  return account(server, client, args, mayWait, command.flags.includes('write'), (call) =>
    command.run(call, ...args.slice(1)),
  );
}

/** Calls the body, and tells of it if it has written. */
function account(
  server: Server,
  client: Client,
  args: readonly string[],
  mayWait: boolean,
  tells: boolean,
  body: (call: Call) => Reply,
): Reply {
  const database = server.database(client);
  const call: Call = { server, client, database, mayWait, instead: undefined };
  const before = server.changes;
  const reply = body(call);
  if (tells && server.changes !== before) server.tell(database.index, call.instead ?? [args]);
  return reply;
}

/** Keys are served in the order of their changes, and a key's clients in order of arrival. */
function serveBlocked(server: Server): void {
  // A replica loads its data as one transaction.
  if (server.isInTransaction) return;
  const served: Client[] = [];
  // Serving a client can change further keys, which join the end of the list.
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
    if (!(error instanceof Refusal)) throw error;
    return errorReply(error.message);
  }
}

/** Ends a client's waiting with this reply, and runs the commands that it has sent meanwhile. */
export function release(server: Server, client: Client, reply: Reply): void {
  unblock(server, client, reply);
  runHeld(server, client);
}

function unblock(server: Server, client: Client, reply: Reply): void {
  clearTimeout(client.blocked?.timer);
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

/** Undefined: there is nothing yet. After a wait, `keys` has only the key that has changed. */
export type Attempt = (call: Call, keys: readonly string[]) => Reply | undefined;

/**
 * Replies as soon as `attempt` does, or with `otherwise` after the timeout; zero means none. With a
 * `type`, a key that comes to hold another type does not end the wait.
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
  if (!call.mayWait) return otherwise();
  const again = (changed: readonly string[]) => {
    if (type && !changed.some((key) => database.find(key)?.type === type)) return undefined;
    let reply: Reply | undefined;
    account(server, client, [], false, true, (later) => {
      reply = attempt(later, changed);
      return nothing;
    });
    return reply;
  };
  const giveUp = () => {
    release(server, client, otherwise());
    server.flush();
  };
  const timer = timeoutMs === 0 ? undefined : setTimeout(giveUp, Math.min(timeoutMs, maxDelayMs));
  client.blocked = { keys, attempt: again, otherwise, timer };
  server.blocked.add(client);
  return nothing;
}
