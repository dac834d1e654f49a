/** Database tools that cannot run in a simulation. Their SQL is given to the database directly. */
import { readdirSync } from 'node:fs';
import { dirname, join, resolve } from 'node:path';
import { isFolder } from '../../../support/io/index.ts';
import { readText } from '../findings.ts';
import { takeFlags, valuesOf } from './flags.ts';
import { manifestIn } from './packages.ts';
import type { Call, Shell, Tool } from './state.ts';
import { CommandError, expectKnown } from './words.ts';

/** `folder` has a `.sql` file for each migration, or a folder with a `migration.sql`. */
function applyMigrations(
  command: string,
  folder: string,
  remedy: string,
  call: Call,
  shell: Shell,
) {
  const found = shell.locate(resolve(call.cwd, folder)).find(isFolder);
  if (found === undefined) {
    const missing = `there is no folder ${folder} with migrations to apply in its place`;
    throw new CommandError(`${command} cannot run in a simulation, and ${missing}: ${remedy}`);
  }
  for (const name of readdirSync(found).toSorted((a, b) => (a < b ? -1 : 1))) {
    const file = join(found, name, name.endsWith('.sql') ? '' : 'migration.sql');
    shell.sql.push({ file, text: readText(file) ?? '', url: call.env['DATABASE_URL'] });
  }
  return shell.found.notes.add(`\`${command}\`: the database starts with ${folder} applied`);
}

const flagOf = (name: string, args: readonly string[]) =>
  valuesOf(takeFlags(args, /^--(?:schema|name|config)$/)[0], new RegExp(`^--${name}$`))[0];

export const prisma: Tool = (args, call, shell) => {
  const verb = args.slice(0, 2).join(' ');
  if (args[0] === 'studio') return (shell.frontEnd = 'prisma studio');
  if (verb === 'db seed') {
    const config = readText(shell.find('prisma.config.ts', call) ?? '') ?? '';
    const listed = manifestIn(shell.find('package.json', call))?.['prisma'] as { seed?: string };
    const seed = /\bseed:\s*(['"`])(.*?)\1/.exec(config)?.[2] ?? listed?.seed;
    return seed === undefined || shell.line(seed, call);
  }
  if (!/^(?:migrate (?:deploy|dev|reset)|db push)$/.test(verb)) return 'other';
  const schema = flagOf('schema', args.slice(2)) ?? 'prisma/schema.prisma';
  const folder = `${dirname(schema)}/migrations`;
  return applyMigrations(`prisma ${verb}`, folder, 'run prisma migrate dev', call, shell);
};

export const drizzleKit: Tool = ([verb = '', ...args], call, shell) => {
  if (verb === 'studio') return (shell.frontEnd = 'drizzle-kit studio');
  // `migrate` runs itself, because it also records which migrations it has applied.
  if (!/^push\b/.test(verb)) return 'other';
  const names = [flagOf('config', args) ?? 'drizzle.config.ts', 'drizzle.config.js'];
  const config = readText(names.map((one) => shell.find(one, call)).find(Boolean) ?? '') ?? '';
  const folder = /\bout:\s*(['"`])(.*?)\1/.exec(config)?.[2] ?? 'drizzle';
  return applyMigrations(`drizzle-kit ${verb}`, folder, 'run drizzle-kit generate', call, shell);
};

const WITH_VALUE =
  /^(?:-[a-zA-Z]*[cdfhpUvoPFRL]|--(?:command|dbname|file|host|port|username|set|variable))$/;

/** The user, the database and the variables that psql gets. A URL has its own. */
function psqlOptions(args: readonly string[], { env }: Call) {
  const words = args.flatMap((word) => /^(--\w+(?==)|-[Udv])=?(.+)/s.exec(word)?.slice(1) ?? word);
  const after = (names: RegExp) => words.filter((_, index) => names.test(words[index - 1] ?? ''));
  const plain = words.filter((word, i) => word[0] !== '-' && !WITH_VALUE.test(words[i - 1] ?? ''));
  const user = after(/^(?:-U|--username)$/)[0] ?? plain[1] ?? env['PGUSER'];
  const database = after(/^(?:-d|--dbname)$/)[0] ?? plain[0] ?? env['PGDATABASE'] ?? user;
  const assignments = after(/^(?:-v|--set|--variable)$/).map((one) => one.split(/=(.*)/s));
  const variables = Object.fromEntries(assignments.map(([name = '', value = '']) => [name, value]));
  return {
    variables,
    ...(user && { user }),
    ...(database && !database.includes('://') && { database }),
  };
}

export const psql: Tool = (args, call, shell) => {
  const after = (names: RegExp) => args.filter((_word, index) => names.test(args[index - 1] ?? ''));
  const url = args.find((word) => word.includes('://'));
  const how = { url, ...psqlOptions(args, call) };
  const file = call.place.replace(/:\d+$/, '');
  for (const path of after(/^(?:-f|--file)$/)) {
    const found = shell.find(path, call);
    if (found === undefined) throw new CommandError(`there is no file ${path}`);
    shell.sql.push({ file: found, text: readText(found) ?? '', ...how });
  }
  const texts = [...after(/^(?:-\w*c|--command)$/), ...(call.input ? [call.input] : [])];
  expectKnown(texts);
  // Scripts use an empty query to wait for the server.
  if (
    /^(?:\\[ql]|select 1;?|)$/i.test(texts.join('').trim()) &&
    !args.some((one) => /^(?:-f|--file)$/.test(one))
  ) {
    return shell.waitFor(` ${args.join(' ')}`, call);
  }
  return shell.sql.push(...texts.map((text) => ({ file, text, ...how })));
};
