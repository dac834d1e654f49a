/** The `redis` library of scripts. */
import { createHash } from 'node:crypto';
import { notSimulated } from '../missing.ts';
import { formatNumber, isError, type Reply } from '../reply.ts';
import type { Host } from './host.ts';
import { luaType, ScriptError, type HostFunction, type LuaMachine } from './machine.ts';
import { version } from '../version.ts';
import { pushReply } from './values.ts';

export const sha1 = (text: string): string =>
  createHash('sha1').update(text, 'latin1').digest('hex');

/** Raises a table with an error, as a failed command does. */
function raise(machine: LuaMachine, text: string): never {
  pushReply(machine, { kind: 'error', text }, 2);
  throw new ScriptError(text, true);
}

/** The arguments of `redis.call`, which may be strings and numbers. */
function commandOf(machine: LuaMachine): string[] | string {
  const count = machine.top();
  if (count === 0) return 'ERR Please specify at least one argument for this redis lib call';
  const args: string[] = [];
  for (let index = 1; index <= count; index++) {
    const type = machine.type(index);
    if (type === luaType.number) args.push(formatNumber(machine.number(index)));
    else if (type === luaType.string) args.push(machine.text(index) ?? '');
    else return 'ERR Lua redis lib command arguments must be strings or integers';
  }
  return args;
}

const call =
  (host: () => Host, raises: boolean): HostFunction =>
  (machine) => {
    const args = commandOf(machine);
    const reply: Reply =
      typeof args === 'string' ? { kind: 'error', text: args } : host().call(args);
    if (raises && isError(reply)) raise(machine, reply.text);
    pushReply(machine, reply, host().version);
    return 1;
  };

/** `redis.error_reply('MY text')` keeps a leading error code, and otherwise adds ERR. */
const tagged =
  (kind: 'error' | 'status'): HostFunction =>
  (machine) => {
    if (machine.top() !== 1 || machine.type(1) !== luaType.string) {
      raise(machine, 'ERR wrong number or type of arguments');
    }
    const text = (machine.text(1) ?? '').replace(/^-/, '');
    const complete = kind === 'status' || text.includes(' ') ? text : `ERR ${text}`;
    pushReply(machine, { kind, text: complete }, 2);
    return 1;
  };

const hash: HostFunction = (machine) => {
  if (machine.top() !== 1) raise(machine, 'ERR wrong number of arguments');
  machine.pushText(sha1(machine.text(1) ?? ''));
  return 1;
};

const log =
  (host: () => Host): HostFunction =>
  (machine) => {
    const count = machine.top();
    if (count < 2) raise(machine, 'ERR redis.log() requires two arguments or more.');
    if (machine.type(1) !== luaType.number) {
      raise(machine, 'ERR First argument must be a number (log level).');
    }
    const level = machine.number(1);
    if (level < 0 || level > 3) raise(machine, 'ERR Invalid log level.');
    const words = Array.from(
      { length: count - 1 },
      (_none, index) => machine.text(index + 2) ?? '',
    );
    host().log(level, words.join(' '));
    return 0;
  };

const setVersion =
  (host: () => Host): HostFunction =>
  (machine) => {
    if (machine.top() !== 1) raise(machine, 'ERR redis.setresp() requires one argument.');
    const version = machine.number(1);
    if (version !== 2 && version !== 3) raise(machine, 'ERR RESP version must be 2 or 3.');
    host().version = version;
    return 0;
  };

const setReplication: HostFunction = (machine) => {
  if (machine.number(1) !== 3) raise(machine, notSimulated('redis.set_repl').message);
  return 0;
};

const yes: HostFunction = ({ lua, state }) => {
  lua.lua_pushboolean(state, 1);
  return 1;
};

export const redisFunctions = (host: () => Host) => ({
  call: call(host, true),
  pcall: call(host, false),
  error_reply: tagged('error'),
  status_reply: tagged('status'),
  sha1hex: hash,
  log: log(host),
  setresp: setVersion(host),
  // Since version 7 effects are always replicated, and these change nothing.
  replicate_commands: yes,
  acl_check_cmd: yes,
  set_repl: setReplication,
  LOG_DEBUG: 0,
  LOG_VERBOSE: 1,
  LOG_NOTICE: 2,
  LOG_WARNING: 3,
  REPL_NONE: 0,
  REPL_AOF: 1,
  REPL_SLAVE: 2,
  REPL_REPLICA: 2,
  REPL_ALL: 3,
  REDIS_VERSION: version,
  REDIS_VERSION_NUM: 0x0007000f,
});
