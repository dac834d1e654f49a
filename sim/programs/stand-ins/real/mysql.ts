/** MariaDB or MySQL. With `count`, the first host is the primary and the others replicate it. */
import { z } from 'zod';
import { isComplete, login, packetOf, resultOf, withParameters } from './mysql-protocol.ts';
import { bin, port } from './options.ts';
import type { Server, ServerNode } from './server.ts';

const name = z.string().min(1);

export const mysqlOptions = z.strictObject({
  port: port(3306),
  bin,
  database: z
    .union([name, z.array(name)])
    .default('app')
    .describe('The databases to create. `schema` and `finally` use the first.'),
  user: name.optional().describe('A user with all rights on those databases.'),
  password: z.string().optional().describe('The password of that user.'),
  root_password: z.string().optional().describe('The password of root. Default: none.'),
  schema: z.string().default('').describe('SQL that root runs once, as the mysql client reads it.'),
  config: z.string().default('').describe('More lines for the section [mysqld] of its my.cnf.'),
});
export type MysqlOptions = z.input<typeof mysqlOptions>;
type Options = z.output<typeof mysqlOptions>;

const CONFIG = '--defaults-file=/data/my.cnf';
/** The account of the probe and of `finally`. */
const ADMIN = 'schism';

const isMaria = ({ version }: ServerNode<Options>) => version.includes('MariaDB');
const databasesOf = ({ database }: Options) => [database].flat();
const quoted = (identifier: string) => `\`${identifier.replaceAll('`', '``')}\``;
const loginTo = (node: ServerNode<Options>, database?: string) =>
  login(ADMIN, isMaria(node) ? 'mysql_native_password' : 'caching_sha2_password', database);
/** Every dump of MySQL 8 names its default collation, for which MariaDB has another name. */
const inDialect = (node: ServerNode<Options>, text: string) =>
  isMaria(node) ? text.replaceAll(/\butf8mb4_0900_(?=a[is]_c)/g, 'utf8mb4_uca1400_nopad_') : text;

/** As in the official images: system tables, and then the SQL on a server without a port. */
function initScript(node: ServerNode<Options>): string {
  const flags = '--auth-root-authentication-method=normal --skip-test-db --cross-bootstrap';
  const [install, client] = isMaria(node)
    ? [`mariadb-install-db ${CONFIG} ${flags} --basedir="$base" >/dev/null`, 'mariadb']
    : [`"$0" ${CONFIG} --initialize-insecure`, 'mysql'];
  const stopped = isMaria(node) ? '--skip-slave-start' : '--skip-replica-start';
  // Otherwise MariaDB's client goes on after an error in the schema, and exits with 0.
  const asRoot = `--user=root${isMaria(node) ? ' --abort-source-on-error' : ''}`;
  return `set -e
base=\${0%/*/*}
PATH=$base/bin:$base/scripts:$PATH
command -v ${client} >/dev/null || { echo "its client, ${client}, is not installed"; exit 1; }
${install}
"$0" ${CONFIG} --skip-networking ${stopped} &
until [ -e /data/mysql.pid ]; do kill -0 $!; sleep 1; done
${client} ${CONFIG} ${asRoot} --default-character-set=utf8mb4 </data/init.sql
wait $!`;
}

/** The probe's account comes last, so a replica is ready once it has caught up. */
function primarySql({ options }: ServerNode<Options>): string[] {
  const { user, password = '', root_password: rootPassword = '', schema } = options;
  const databases = databasesOf(options).map(quoted);
  const account = (who: string, host: string, secret: string, ...places: string[]) => [
    withParameters('CREATE USER IF NOT EXISTS ?@? IDENTIFIED BY ?', [who, host, secret]),
    ...places.map(
      (place) =>
        `GRANT ALL ON ${place}.* TO ${withParameters('?@?', [who, host])} WITH GRANT OPTION`,
    ),
  ];
  return [
    "CREATE USER 'replica'@'%'",
    "GRANT REPLICATION SLAVE ON *.* TO 'replica'@'%'",
    ...databases.map((database) => `CREATE DATABASE IF NOT EXISTS ${database}`),
    ...account('root', '%', user === 'root' ? password : rootPassword, '*'),
    ...(user === undefined ? [] : account(user, '%', password, ...databases)),
    ...databases.slice(0, 1).map((database) => `USE ${database}`),
    ...(schema === '' ? [] : ['SOURCE /data/schema.sql\nDELIMITER ']),
    ...account(ADMIN, '127.0.0.1', '', '*'),
  ];
}

function replicaSql(node: ServerNode<Options>): string[] {
  const source = (prefix: string) =>
    ['HOST = ?', 'PORT = ?', "USER = 'replica'", 'CONNECT_RETRY = 1']
      .map((one) => prefix + one)
      .join();
  const sql = isMaria(node)
    ? `CHANGE MASTER TO ${source('MASTER_')}, MASTER_USE_GTID = slave_pos`
    : `CHANGE REPLICATION SOURCE TO ${source('SOURCE_')}, SOURCE_AUTO_POSITION = 1`;
  return [withParameters(sql, [node.hosts[0], node.options.port])];
}

function configOf(node: ServerNode<Options>): string[] {
  const { host, hosts, options } = node;
  // After a power cut, MariaDB fetches its relay log again by itself.
  const gtid = isMaria(node)
    ? []
    : ['gtid_mode = ON', 'enforce_gtid_consistency = ON', 'relay_log_recovery = ON'];
  // Recovery rolls back a commit that the binary log lacks, and MariaDB's default is not to sync.
  const log = ['log_bin = binlog', 'sync_binlog = 1'];
  const replication = [`server_id = ${hosts.indexOf(host) + 1}`, ...log, ...gtid];
  return [
    '[client]',
    'socket = /data/mysql.sock',
    '[mysqld]',
    'datadir = /data/mysql',
    'socket = /data/mysql.sock',
    'pid_file = /data/mysql.pid',
    `port = ${options.port}`,
    'skip_name_resolve',
    'character_set_server = utf8mb4',
    // Less memory makes snapshots faster.
    'innodb_buffer_pool_size = 32M',
    'innodb_use_native_aio = 0',
    'performance_schema = OFF',
    ...(isMaria(node)
      ? ['innodb_log_file_size = 16M', 'aria_pagecache_buffer_size = 4M', 'key_buffer_size = 1M']
      : ['innodb_redo_log_capacity = 16M', 'mysqlx = OFF', 'secure_file_priv = NULL']),
    ...(hosts.length > 1 ? replication : []),
    ...(host === hosts[0] ? [] : ['read_only', 'relay_log = relay']),
    inDialect(node, options.config),
  ];
}

export const mysqlServer: Server<Options> = {
  executables: ['mariadbd', 'mysqld'],
  install: 'apt-get install mariadb-server',
  tested: ['10.11'],
  options: mysqlOptions,
  start(node) {
    const { host, hosts, options, executable } = node;
    const sql = [...(host === hosts[0] ? primarySql(node) : replicaSql(node)), 'SHUTDOWN'];
    const hasAccounts = (options.user ?? options.root_password) !== undefined || hosts.length > 1;
    return {
      args: [CONFIG, ...(isMaria(node) && !hasAccounts ? ['--skip-grant-tables'] : [])],
      files: {
        '/data/my.cnf': `${configOf(node).join('\n')}\n`,
        '/data/init.sql': sql.map((statement) => `${statement};\n`).join(''),
        '/data/schema.sql': inDialect(node, options.schema),
      },
      init: [['/bin/sh', '-c', initScript(node), executable]],
      ready: [
        {
          port: options.port,
          send: loginTo(node),
          expect: (reply) => isComplete(reply, 1) && !('error' in resultOf(reply, 1)),
        },
      ],
    };
  },
  view: ({ connect, refuse }, node) => ({
    async query(sql: string, parameters: unknown[] = [], where: { database?: string } = {}) {
      const exchange = connect(node.options.port);
      const ask = (request: Buffer, skipped = 0) => {
        const result = resultOf(
          exchange(request, (reply) => isComplete(reply, skipped)),
          skipped,
        );
        return 'error' in result ? refuse(`${result.error}, in: ${sql}`) : result.rows;
      };
      ask(loginTo(node, where.database ?? databasesOf(node.options)[0]), 1);
      return ask(packetOf(0, Buffer.from(`\x03${withParameters(sql, parameters)}`)));
    },
  }),
  logLine: (line) =>
    /\[ERROR\] (.*)/.exec(line)?.[1] ??
    /(?:Starting (?:XA )?crash recovery|\d+ transaction\(s\) which must be rolled back)/.exec(
      line,
    )?.[0] ??
    null,
};
