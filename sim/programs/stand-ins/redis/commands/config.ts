/** CONFIG. A setting either takes effect, or is refused as not simulated. */
import { unsupported } from '../../unsupported.ts';
import { glob, pairs } from '../arguments.ts';
import { other } from '../command.ts';
import { notSimulated, unknownSubcommand } from '../missing.ts';
import { writeSettings } from '../persistence/config-file.ts';
import { map, ok, ReplyError, type Reply } from '../reply.ts';
import type { Commands, Run, Server } from '../server.ts';
import { SAVE_POINTS, type Settings } from '../settings.ts';

interface Parameter {
  readonly get: (settings: Settings) => string;
  /**
   * Returns the change, or why the value is invalid. If absent, only the current value can be set.
   */
  readonly set?: (value: string) => Partial<Settings> | string;
}

type Numeric = { [Name in keyof Settings]: Settings[Name] extends number ? Name : never };

const MOST = 2_147_483_647;

const numeric = (name: Numeric[keyof Settings], least = 0): Parameter => ({
  get: (settings) => String(settings[name]),
  set(value) {
    if (!/^(?:0|-?[1-9]\d{0,17})$/.test(value))
      return "argument couldn't be parsed into an integer";
    const number = Number(value);
    if (number >= least && number <= MOST) return { [name]: number };
    return `argument must be between ${least} and ${MOST} inclusive`;
  },
});

const fixed = (value: string): Parameter => ({ get: () => value });
const immutable = (get: Parameter['get']): Parameter => ({
  get,
  set: () => "can't set immutable config",
});

const current: Readonly<Record<string, Parameter>> = {
  appendfsync: { get: ({ append_only }) => (append_only === 'always' ? 'always' : 'everysec') },
  appendonly: { get: ({ append_only }) => (append_only === 'no' ? 'no' : 'yes') },
  'cluster-enabled': immutable(() => 'no'),
  databases: immutable(({ databases }) => String(databases)),
  dir: { get: ({ directory }) => directory, set: () => "can't set protected config" },
  'hash-max-listpack-entries': fixed('512'),
  maxclients: fixed('10000'),
  maxmemory: fixed('0'),
  'maxmemory-policy': fixed('noeviction'),
  'min-replicas-max-lag': numeric('min_replicas_max_lag'),
  'min-replicas-to-write': numeric('min_replicas_to_write'),
  'notify-keyspace-events': fixed(''),
  port: { get: ({ port }) => String(port) },
  'proto-max-bulk-len': fixed('536870912'),
  'repl-ping-replica-period': numeric('repl_ping_replica_period', 1),
  'repl-timeout': numeric('repl_timeout', 1),
  'replica-priority': numeric('replica_priority'),
  'replica-read-only': fixed('yes'),
  'replica-serve-stale-data': fixed('yes'),
  requirepass: {
    get: ({ password }) => password ?? '',
    set: (value) => ({ password: value === '' ? null : value }),
  },
  save: {
    get: ({ save }) => save,
    set: (save) => (SAVE_POINTS.test(save) ? { save } : 'Invalid save parameters'),
  },
  'stop-writes-on-bgsave-error': fixed('yes'),
  'tcp-keepalive': fixed('300'),
  timeout: numeric('timeout'),
};

/** Redis still accepts the names with "slave". */
const parameters: ReadonlyMap<string, Parameter> = new Map(
  Object.entries(current).flatMap(([name, parameter]) => [
    [name, parameter],
    [name.replace('replica', 'slave'), parameter],
  ]),
);

function get({ settings }: Server, patterns: readonly string[]): Reply {
  const found = patterns.flatMap((pattern) => {
    const matches = glob(pattern.toLowerCase());
    const some = [...parameters].filter(([name]) => matches(name));
    if (some.length === 0) unsupported(`CONFIG GET ${pattern}`);
    return some;
  });
  return map([...new Map(found)].flatMap(([name, one]) => [name, one.get(settings)]));
}

/** All changes are made, or none. */
function set({ settings }: Server, words: readonly string[]): Reply {
  const changes = pairs(words).map(([name, value]) => {
    const parameter = parameters.get(name.toLowerCase());
    const change = parameter?.set?.(value);
    if (typeof change === 'string') {
      throw new ReplyError(
        `ERR CONFIG SET failed (possibly related to argument '${name}') - ${change}`,
      );
    }
    if (change !== undefined || parameter?.get(settings) === value.toLowerCase()) return change;
    throw notSimulated(`CONFIG SET ${name} ${value}`);
  });
  Object.assign(settings, ...changes);
  return ok;
}

const config: Run = ({ server }, subcommand, ...words) => {
  const name = subcommand.toLowerCase();
  const wrongCount = () =>
    new ReplyError(`ERR wrong number of arguments for 'config|${name}' command`);
  switch (name) {
    case 'get':
      if (words.length === 0) throw wrongCount();
      return get(server, words);
    case 'set':
      if (words.length === 0 || words.length % 2 !== 0) throw wrongCount();
      return set(server, words);
    case 'resetstat':
      server.commandCount = 0;
      server.expiredCount = 0;
      return ok;
    case 'rewrite':
      try {
        writeSettings(server.settings);
      } catch (error) {
        throw new ReplyError(`ERR Rewriting config file: ${String(error)}`);
      }
      return ok;
    default:
      throw unknownSubcommand('config', subcommand);
  }
};

export const configCommands: Commands = { config: other(-2, config, 'noscript') };
