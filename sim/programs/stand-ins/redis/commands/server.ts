/** What clients and their libraries ask about the server itself. */
import { glob } from '../arguments.ts';
import { noKeys, other, reads } from '../command.ts';
import type { Command, Commands, Run, Server } from '../server.ts';
import { informationOf } from '../information.ts';
import { map, ok, Refusal, set, status, type Reply } from '../reply.ts';

/** Parameters of CONFIG that libraries ask for, as a server without a file has them. */
const parameters = ({ settings, password }: Server): Readonly<Record<string, string>> => ({
  appendfsync: settings.append_only === 'always' ? 'always' : 'everysec',
  appendonly: settings.append_only === 'no' ? 'no' : 'yes',
  databases: String(settings.databases),
  dir: settings.directory,
  'hash-max-listpack-entries': '128',
  maxclients: '10000',
  maxmemory: '0',
  'maxmemory-policy': 'noeviction',
  port: String(settings.port),
  'proto-max-bulk-len': '536870912',
  requirepass: password ?? '',
  save: '',
  timeout: '0',
});

/** What stays as it is, whatever a client wishes. */
const fixed = new Set(['databases', 'port', 'appendonly', 'appendfsync', 'dir']);

const config: Run = ({ server }, subcommand, ...words) => {
  const current = new Map([...Object.entries(parameters(server)), ...server.configuration]);
  switch (subcommand.toUpperCase()) {
    case 'GET': {
      const names = [...current.keys()].filter((name) =>
        words.some((pattern) => glob(pattern.toLowerCase())(name)),
      );
      return map(names.flatMap((name) => [name, current.get(name) ?? '']));
    }
    case 'SET':
      return configure(server, current, words);
    case 'RESETSTAT':
    case 'REWRITE':
      return ok;
    default:
      throw new Refusal(`ERR unknown subcommand '${subcommand}'. Try CONFIG HELP.`);
  }
};

function configure(
  server: Server,
  current: ReadonlyMap<string, string>,
  words: readonly string[],
): Reply {
  if (words.length === 0 || words.length % 2 !== 0) {
    throw new Refusal("ERR wrong number of arguments for 'config|set' command");
  }
  for (let index = 0; index < words.length; index += 2) {
    const name = (words[index] ?? '').toLowerCase();
    if (!current.has(name)) {
      throw new Refusal(
        `ERR Unknown option or number of arguments for CONFIG SET - '${words[index]}'`,
      );
    }
    if (fixed.has(name)) {
      throw new Refusal(
        `ERR CONFIG SET failed (possibly related to argument '${name}') - ` +
          "can't set immutable config",
      );
    }
  }
  for (let index = 0; index < words.length; index += 2) {
    const name = (words[index] ?? '').toLowerCase();
    const value = words[index + 1] ?? '';
    if (name === 'requirepass') server.password = value === '' ? null : value;
    else server.configuration.set(name, value);
  }
  return ok;
}

const describe = (name: string, { arity, flags, keys }: Command): Reply => [
  name,
  arity,
  set(flags.map(status)),
  ...keys,
  set([]),
  [],
  [],
  [],
];

const aboutCommands: Run = ({ server: { commands } }, subcommand = '', ...names) => {
  const find = (name: string) => {
    const command = Object.hasOwn(commands, name) ? commands[name] : undefined;
    return command === undefined ? null : describe(name, command);
  };
  const all = Object.keys(commands);
  switch (subcommand.toUpperCase()) {
    case '':
      return all.map(find);
    case 'COUNT':
      return all.length;
    case 'LIST':
      return all;
    case 'INFO':
      return (names.length === 0 ? all : names.map((name) => name.toLowerCase())).map(find);
    case 'DOCS':
      return map([]);
    default:
      throw new Refusal(`ERR unknown subcommand '${subcommand}'. Try COMMAND HELP.`);
  }
};

export const serverCommands: Commands = {
  info: other(-1, ({ server }, ...sections) => ({
    kind: 'verbatim',
    text: informationOf(server, sections),
  })),
  config: other(-2, config, 'noscript'),
  command: other(-1, aboutCommands),
  time: reads(
    1,
    ({ server }) => {
      const now = server.now();
      return [String(Math.floor(now / 1000)), String(Math.floor((now % 1000) * 1000))];
    },
    noKeys,
  ),
};
