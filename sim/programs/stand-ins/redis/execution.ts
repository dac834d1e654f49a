/** From a client's words to the answer: what may run now, and who hears of it. */
import { observe } from '../../observe.ts';
import type { Client } from './client.ts';
import type { Call, Command, Server } from './server.ts';
import { errorReply, nothing, Refusal, status, type Reply } from './reply.ts';

/** Commands of Redis and its modules. "Unknown command" would blame the client for our gap. */
const MISSING = /^(?:fcall|function$|lcs$|geo(?:add|dist|hash|pos|radius|search)|(?:json|ft)\.)/;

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
  if (client.blocked !== undefined) {
    client.held.push(args);
    return;
  }
  const reply = answer(server, client, args);
  if (client.replies === 'on') client.send(reply);
  if (client.replies === 'skipping') client.replies = 'on';
  if (client.replies === 'skip') client.replies = 'skipping';
  serveBlocked(server);
}

function answer(server: Server, client: Client, args: string[]): Reply {
  const name = (args[0] ?? '').toLowerCase();
  server.commandCount += 1;
  client.lastCommand = name;
  try {
    const command = findCommand(server, name, args);
    admit(server, client, name, command);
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

/** The command's row, if it exists and has as many arguments as it needs. */
export function findCommand(server: Server, name: string, args: readonly string[]): Command {
  const { commands } = server;
  const command = Object.hasOwn(commands, name) ? commands[name] : undefined;
  if (command === undefined) {
    if (MISSING.test(name)) {
      observe({ notSimulated: `the Redis command ${name.toUpperCase()} is not simulated` });
    }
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
  refuseOnReplica(server, command);
}

export function refuseOnReplica(server: Server, command: Command): void {
  if (server.replication.primary === undefined || server.obeys) return;
  if (command.flags.includes('write')) {
    throw new Refusal("READONLY You can't write against a read only replica.");
  }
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

/** Clients that wait are asked again, in the order of their waiting, as long as keys change. */
function serveBlocked(server: Server): void {
  while (server.blocked.size > 0) {
    const ready = server.takeReady();
    if (ready.size === 0) return;
    for (const client of server.blocked) {
      const keys = ready.get(server.database(client));
      const { blocked } = client;
      if (keys === undefined || blocked === undefined) continue;
      if (![...blocked.keys].some((key) => keys.has(key))) continue;
      retry(server, client);
    }
  }
}

/** Asks a waiting client's command once more. */
export function retry(server: Server, client: Client): void {
  const { blocked } = client;
  if (blocked === undefined) return;
  const reply = attempted(blocked.attempt);
  if (reply !== undefined) release(server, client, reply);
}

function attempted(attempt: () => Reply | undefined): Reply | undefined {
  try {
    return attempt();
  } catch (error) {
    if (!(error instanceof Refusal)) throw error;
    // The key has come to hold something else: the client waits for what it asked for.
    return error.message.startsWith('WRONGTYPE') ? undefined : errorReply(error.message);
  }
}

/** Ends a client's waiting with this answer, and goes on with what it has said meanwhile. */
export function release(server: Server, client: Client, reply: Reply): void {
  clearTimeout(client.blocked?.timer);
  client.blocked = undefined;
  server.blocked.delete(client);
  client.send(reply);
  while (client.blocked === undefined) {
    const next = client.held.shift();
    if (next === undefined) return;
    receive(server, client, next);
  }
}

/**
 * Answers when there is something to answer: at once, after one of the keys has changed, or with
 * `otherwise` when the time is over. Zero is for ever.
 */
export function waitFor(
  call: Call,
  keys: readonly string[],
  timeoutMs: number,
  attempt: (call: Call) => Reply | undefined,
  otherwise: () => Reply,
): Reply {
  const { server, client } = call;
  const found = attempt(call);
  if (found !== undefined) return found;
  if (!call.mayWait) return otherwise();
  const again = () => {
    let reply: Reply | undefined;
    account(server, client, [], false, true, (later) => {
      reply = attempt(later);
      return nothing;
    });
    return reply;
  };
  const timer =
    timeoutMs === 0
      ? undefined
      : setTimeout(() => {
          release(server, client, otherwise());
          server.flush();
        }, timeoutMs);
  client.blocked = { keys: new Set(keys), attempt: again, otherwise, timer };
  server.blocked.add(client);
  return nothing;
}
