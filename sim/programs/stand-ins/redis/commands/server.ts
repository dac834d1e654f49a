/** Server commands, such as INFO, COMMAND and SAVE. */
import { options } from '../arguments.ts';
import { noKeys, other, reads } from '../command.ts';
import type { Command, Commands, Run } from '../server.ts';
import { formatInfo } from '../info.ts';
import { notSimulated, unknownSubcommand } from '../missing.ts';
import { ok, ReplyError, set, status, type Reply } from '../reply.ts';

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
      if (names.length > 0) throw notSimulated('COMMAND LIST FILTERBY');
      return all;
    case 'INFO':
      return (names.length === 0 ? all : names.map((name) => name.toLowerCase())).map(find);
    default:
      throw unknownSubcommand('command', subcommand);
  }
};

const listModules: Run = (_client, subcommand = '') => {
  if (subcommand.toUpperCase() !== 'LIST') throw unknownSubcommand('module', subcommand);
  return [];
};

const save: Run = ({ server }) => {
  if (!server.dump.save()) throw new ReplyError('ERR');
  return ok;
};

const saveInBackground: Run = ({ server }, ...words) => {
  options(words, { SCHEDULE: 0 });
  server.dump.saveInBackground();
  return status('Background saving started');
};

export const serverCommands: Commands = {
  info: other(-1, ({ server }, ...sections) => ({
    kind: 'verbatim',
    text: formatInfo(server, sections),
  })),
  save: other(1, save, 'noscript'),
  bgsave: other(-1, saveInBackground, 'noscript'),
  lastsave: other(1, ({ server }) => Math.floor(server.dump.savedAt / 1000)),
  command: other(-1, aboutCommands),
  module: other(-2, listModules, 'noscript'),
  time: reads(
    1,
    ({ server }) => {
      const now = server.now();
      return [String(Math.floor(now / 1000)), String(Math.floor((now % 1000) * 1000))];
    },
    noKeys,
  ),
};
