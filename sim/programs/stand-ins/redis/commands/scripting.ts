/** EVAL and related commands. A script's writes are propagated as one transaction. */
import { noteCommand } from '../answers.ts';
import { integer } from '../arguments.ts';
import { other } from '../command.ts';
import type { Call, Commands, Run, Server } from '../server.ts';
import { checkWritable, findCommand, perform } from '../execution.ts';
import { Interpreter, type Script } from '../lua/interpreter.ts';
import type { Host } from '../lua/host.ts';
import { sha1 } from '../lua/redis-functions.ts';
import { unknownSubcommand } from '../missing.ts';
import { ScriptMemory } from '../refusals.ts';
import { errorReply, ok, ReplyError, type Reply } from '../reply.ts';

const shared = Symbol.for('schism.lua');

/**
 * All servers of a process share one Lua interpreter, because it is expensive to start and scripts
 * cannot leave state in it. It is stored where every evaluation of this module can find it. It is
 * replaced when it is full, or when a script was interrupted.
 */
const keeper = WebAssembly as { [shared]?: Interpreter };

function interpreter(): Interpreter {
  const kept = keeper[shared];
  if (kept?.isUsable === true) return kept;
  const made = new Interpreter();
  keeper[shared] = made;
  return made;
}

/** Runs a command for a script, with the error messages that Redis gives to scripts. */
function callFrom(
  { server, client }: Call,
  readOnly: boolean,
  memory: ScriptMemory,
  args: string[],
): Reply {
  const name = (args[0] ?? '').toLowerCase();
  try {
    const command = commandFor(server, name, args);
    if (command.flags.includes('noscript')) {
      return errorReply('ERR This Redis command is not allowed from script');
    }
    if (readOnly && command.flags.includes('write')) {
      return errorReply('ERR Write commands are not allowed from read-only scripts.');
    }
    if (command.flags.includes('write')) {
      checkWritable(server);
      memory.admit(name);
    }
    return perform(server, client, command, args, false);
  } catch (error) {
    if (error instanceof ReplyError) return errorReply(error.message);
    throw error;
  }
}

function commandFor(server: Server, name: string, args: readonly string[]) {
  try {
    return findCommand(server, name, args);
  } catch (error) {
    if (!(error instanceof ReplyError) || error.message.endsWith('not simulated')) throw error;
    throw new ReplyError(
      error.message.startsWith('ERR unknown')
        ? 'ERR Unknown Redis command called from script'
        : 'ERR Wrong number of args calling Redis command from script',
    );
  }
}

function run(call: Call, script: Script, count: string, words: readonly string[], reads: boolean) {
  const keyCount = integer(count);
  if (keyCount < 0) throw new ReplyError("ERR Number of keys can't be negative");
  if (keyCount > words.length) {
    throw new ReplyError("ERR Number of keys can't be greater than number of args");
  }
  const { server, client, database } = call;
  const lua = interpreter();
  compile(lua, script);
  const readOnly = reads || /^#![^\n]*\bno-writes\b/.test(script.source);
  const memory = new ScriptMemory(script.source);
  const host: Host = {
    call(args) {
      // Replies have the shapes of the script's protocol, whichever the client has chosen.
      const { version } = client;
      client.version = host.version;
      try {
        const reply = callFrom(call, readOnly, memory, args);
        noteCommand(server, client, args, reply);
        return reply;
      } finally {
        client.version = version;
      }
    },
    log: (_level, text) => console.log(text),
    version: 2,
    random: server.random,
  };
  const selected = client.database;
  const reply = server.inTransaction(database.index, () =>
    lua.run(script, words.slice(0, keyCount), words.slice(keyCount), host),
  );
  client.database = selected;
  return reply;
}

function compile(lua: Interpreter, script: Script): void {
  const failure = lua.compile(script);
  if (failure !== undefined) {
    throw new ReplyError(`ERR Error compiling script (new function): ${failure}`);
  }
}

const evaluate =
  (readOnly: boolean): Run =>
  (call, source, count, ...words) => {
    const script = { source, sha: sha1(source) };
    const reply = run(call, script, count, words, readOnly);
    call.server.scripts.set(script.sha, source);
    return reply;
  };

const evaluateHash =
  (readOnly: boolean): Run =>
  (call, hash, count, ...words) => {
    const sha = hash.toLowerCase();
    const source = call.server.scripts.get(sha);
    if (source === undefined) throw new ReplyError('NOSCRIPT No matching script. Please use EVAL.');
    return run(call, { source, sha }, count, words, readOnly);
  };

const script: Run = ({ server }, subcommand, ...words) => {
  switch (subcommand.toUpperCase()) {
    case 'LOAD':
      return load(server, words[0] ?? '');
    case 'EXISTS':
      return words.map((sha) => Number(server.scripts.has(sha.toLowerCase())));
    case 'FLUSH':
      server.scripts.clear();
      return ok;
    case 'KILL':
      throw new ReplyError('NOTBUSY No scripts in execution right now.');
    default:
      throw unknownSubcommand('script', subcommand);
  }
};

function load(server: Server, source: string): Reply {
  const loaded = { source, sha: sha1(source) };
  compile(interpreter(), loaded);
  server.scripts.set(loaded.sha, source);
  return loaded.sha;
}

export const scripting: Commands = {
  eval: other(-3, evaluate(false), 'noscript', 'may_replicate'),
  evalsha: other(-3, evaluateHash(false), 'noscript', 'may_replicate'),
  eval_ro: other(-3, evaluate(true), 'noscript'),
  evalsha_ro: other(-3, evaluateHash(true), 'noscript'),
  script: other(-2, script, 'noscript'),
};
