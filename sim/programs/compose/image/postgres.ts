/** The options of the Postgres stand-in, from a container's variables, command and init scripts. */
import { readdirSync, readFileSync } from 'node:fs';
import { basename, dirname, join, posix, resolve } from 'node:path';
import { gunzipSync } from 'node:zlib';
import { decodeText, isFile, isFolder } from '../../../support/io/index.ts';
import { readLaunch } from '../command/launch.ts';
import { readText, shown } from '../findings.ts';
import { matchesPattern } from './files.ts';
import { initScriptOf } from './init.ts';
import type { Script } from './sql.ts';
import type { Options, Server } from './server.ts';

const INIT = '/docker-entrypoint-initdb.d';
/** The settings that change what a client sees. The others tune speed and logs. */
const SETTINGS = new RegExp(
  '^(?:default_transaction_\\w+|synchronous_commit|timezone|search_path|max_connections' +
    '|(?:statement|lock|deadlock|transaction|idle_session|idle_in_transaction_session)_timeout' +
    '|max_prepared_transactions|wal_level)$',
);

export function postgresOf(server: Server): Options {
  const { name, words, found } = server;
  const user = server.env['POSTGRES_USER'] || server.env['POSTGRESQL_USERNAME'] || 'postgres';
  const database = server.env['POSTGRES_DB'] || server.env['POSTGRESQL_DATABASE'] || user;
  const env = { ...server.env, POSTGRES_USER: user, POSTGRES_DB: database };
  const settings: Record<string, string> = {};
  let port = server.env['PGPORT'];
  for (const [, key = '', value = ''] of words.join(' ').matchAll(/(?:-c ?|--)([\w.-]+)=(\S+)/g)) {
    const setting = key.replaceAll('-', '_').toLowerCase();
    if (setting === 'port') port = value;
    else if (SETTINGS.test(setting)) settings[setting] = value;
    else found.notes.add(`${name}: ${setting} is not applied`);
  }
  port = /(?:^| )-p ?(\d+)/.exec(words.join(' '))?.[1] ?? port;
  const scripts = initFiles(server).flatMap((file) => scriptsIn(file, { ...server, env }));
  return {
    ...(port && { port: Number(port) }),
    ...(Object.keys(settings).length > 0 && { settings }),
    ...(user !== 'postgres' && { user }),
    ...(database !== 'postgres' && { database }),
    ...(scripts.length > 0 && { init: scripts.map((one) => initScriptOf(one, env, found)) }),
  };
}

/** The image runs them in the order of their names. */
export function initFiles({ copies, place, found }: Server): string[] {
  const files = new Map<string, string>();
  for (const { source, target } of copies) {
    const isFolderTarget = posix.resolve(target) === INIT;
    if (!isFolderTarget && posix.dirname(target) !== INIT) continue;
    const [home, pattern] = isFolder(source) ? [source, '*'] : [dirname(source), basename(source)];
    if (isFile(source)) files.set(basename(isFolderTarget ? source : target), source);
    else if (isFolderTarget && isFolder(home)) {
      const names = readdirSync(home).filter((one) => matchesPattern(one, pattern));
      for (const one of names) files.set(one, join(home, one));
    } else if (!isFolderTarget) found.problem(place, `there is no init script ${shown(source)}`);
  }
  return [...files]
    .filter(([name]) => /\.(?:sh|sql(?:\.\w+)?)$/.test(name))
    .toSorted(([a], [b]) => (a < b ? -1 : 1))
    .map(([, file]) => file);
}

function scriptsIn(file: string, { env, found }: Server): Script[] {
  if (file.endsWith('.sh')) {
    const locate = (path: string) => (path === resolve('/init.sh') ? [file] : []);
    const start = { env, cwd: '/', locate };
    return readLaunch({ value: ['/init.sh'], place: shown(file) }, start, found).sql;
  }
  if (!/\.sql\.(?:gz|xz|zst)$/.test(file)) return [{ file, text: readText(file) ?? '' }];
  try {
    return [{ file, text: decodeText(gunzipSync(readFileSync(file))) }];
  } catch {
    found.problem(shown(file), 'only gzip files can be unpacked: store it as .sql or .sql.gz');
    return [];
  }
}
