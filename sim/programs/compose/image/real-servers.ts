/** The options of the installed servers that take the place of their images. */
import { gunzipSync } from 'node:zlib';
import { readFileSync } from 'node:fs';
import { decodeText } from '../../../support/io/index.ts';
import { readText, shown } from '../findings.ts';
import { initFiles } from './postgres.ts';
import type { Options, Server } from './server.ts';

/** The settings that change what a client sees. The others tune speed and logs. */
const MYSQL_SETTINGS = new RegExp(
  '^(?:transaction-isolation|sql-mode|character-set-server|collation-server|default-time-zone' +
    '|max-connections|max-allowed-packet|lower-case-table-names|wait-timeout|event-scheduler' +
    '|innodb-lock-wait-timeout|innodb-flush-log-at-trx-commit|log-bin-trust-function-creators)$',
);

/** The first of these variables that has a value. */
const firstOf = ({ env }: Server, ...names: string[]) => names.map((one) => env[one]).find(Boolean);

/** `--port 1` or `--port=1` */
const flagOf = ({ words }: Server, names: string) =>
  new RegExp(`(?:^| )(?:${names})[ =](\\S+)`).exec(words.join(' '))?.[1];

const defined = (options: Options): Options =>
  Object.fromEntries(Object.entries(options).filter(([, value]) => Boolean(value)));

export function mysqlOf(server: Server): Options {
  const { name, words, found } = server;
  const variable = (end: string) => firstOf(server, `MARIADB_${end}`, `MYSQL_${end}`);
  if (variable('REPLICATION_MODE') === 'slave' || variable('MASTER_HOST') !== undefined)
    refuseCluster(server, 'mysql');
  if (!server.image.includes('mariadb'))
    found.notes.add(`${name}: the installed server runs; if it is MariaDB, some SQL differs`);
  if (server.copies.some(({ target }) => /^\/etc\/(?:mysql|my\.cnf)/.test(target)))
    found.notes.add(`${name}: its configuration files are not read; use the option config`);
  const config = words.flatMap((word, index) => {
    const next = /^[^-].*/s.exec(words[index + 1] ?? '')?.[0];
    const [, key = 'port', value = next] = /^--([\w-]+)(?:=(.*))?$/.exec(word) ?? [];
    if (MYSQL_SETTINGS.test(key.replaceAll('_', '-')))
      return value === undefined ? key : `${key}=${JSON.stringify(value)}`;
    if (key !== 'port') found.notes.add(`${name}: --${key} is not applied`);
    return [];
  });
  const scripts = initFiles(server).flatMap((file) => {
    if (file.endsWith('.sql')) return readText(file) ?? '';
    try {
      return decodeText(gunzipSync(readFileSync(file)));
    } catch {
      found.notes.add(`${name}: ${shown(file)} is not run; only .sql and .sql.gz files are`);
      return [];
    }
  });
  return defined({
    port: Number(flagOf(server, '--port') ?? variable('TCP_PORT')),
    database: variable('DATABASE'),
    user: variable('USER'),
    password: variable('USER') && variable('PASSWORD'),
    root_password: variable('ROOT_PASSWORD'),
    config: config.join('\n'),
    // The last statement of a file may lack its semicolon.
    schema: scripts.map((text) => (/;\s*$/.test(text) ? text : `${text}\n;`)).join('\n'),
  });
}

export function mongodbOf(server: Server): Options {
  const { name, copies, found } = server;
  const variable = (...ends: string[]) =>
    firstOf(server, ...ends.flatMap((end) => [`MONGO_${end}`, `MONGODB_${end}`]));
  const database = variable('INITDB_DATABASE', 'DATABASE');
  if (variable('REPLICA_SET_MODE') === 'secondary') refuseCluster(server, 'mongodb');
  const users = [
    {
      user: variable('INITDB_ROOT_USERNAME', 'ROOT_USER') ?? 'root',
      password: variable('INITDB_ROOT_PASSWORD', 'ROOT_PASSWORD'),
    },
    { user: server.env['MONGODB_USERNAME'], password: server.env['MONGODB_PASSWORD'], database },
  ].filter(({ user, password }) => user && password);
  if (copies.some(({ target }) => target.startsWith('/docker-entrypoint-initdb.d')))
    found.notes.add(`${name}: its init scripts are not run; do their work in \`setup\``);
  return defined({
    port: Number(flagOf(server, '--port')),
    database,
    replica_set: flagOf(server, '--replSet') ?? variable('REPLICA_SET_NAME'),
    users: users.length > 0 && users.map(defined),
  });
}

export function etcdOf(server: Server): Options {
  const urls =
    flagOf(server, '--?listen-client-urls') ?? firstOf(server, 'ETCD_LISTEN_CLIENT_URLS');
  const peers = flagOf(server, '--?initial-cluster') ?? firstOf(server, 'ETCD_INITIAL_CLUSTER');
  if (peers?.includes(',') === true) refuseCluster(server, 'etcd');
  return defined({ port: Number(/:(\d+)/.exec(urls ?? '')?.[1]) });
}

export function natsOf(server: Server): Options {
  const { name, found } = server;
  const [file, user] = [flagOf(server, '-c|--config'), flagOf(server, '--user')];
  if (file !== undefined) found.notes.add(`${name}: ${file} is not read`);
  if (user !== undefined) found.notes.add(`${name}: any client may connect`);
  if (flagOf(server, '--?routes') !== undefined) refuseCluster(server, 'nats');
  return defined({ port: Number(flagOf(server, '-p|--port')) });
}

/** Each service would be a server of its own, and its clients would see different data. */
export function refuseCluster(
  { name, place, found }: Pick<Server, 'name' | 'place' | 'found'>,
  run: string,
): void {
  found.problem(
    place,
    `${name} is a member of a cluster, which is not read from Compose: leave the members out ` +
      `with \`without\`, and add { run: ${run}, count: 3, hosts: [their names] } to \`programs\``,
  );
}
