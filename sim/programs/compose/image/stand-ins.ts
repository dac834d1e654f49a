/** Which stand-in takes the place of an image, and with which options. */
import { postgresOf } from './postgres.ts';
import { etcdOf, mongodbOf, mysqlOf, natsOf } from './real-servers.ts';
import type { Options, Server } from './server.ts';

interface Known {
  readonly images: readonly string[];
  readonly standIn: string;
  /** Commands with which the image runs a client in place of its server. */
  readonly clients: RegExp;
  options(server: Server): Options;
}

export const KNOWN: readonly Known[] = [
  {
    images: [
      'postgres',
      'postgresql',
      'postgis',
      'pgvector',
      'timescaledb',
      'timescaledb-ha',
      'pgautoupgrade',
    ],
    standIn: 'postgres',
    clients: /\b(?:psql|pg_dump|pg_restore|pg_isready|createdb)\b/,
    options: postgresOf,
  },
  {
    images: ['redis', 'redis-stack', 'redis-stack-server', 'valkey', 'keydb', 'dragonfly'],
    standIn: 'redis',
    clients: /\bredis-(?:cli|sentinel)\b|--sentinel\b/,
    options: redisOf,
  },
  {
    images: ['mosquitto', 'eclipse-mosquitto', 'emqx', 'vernemq'],
    standIn: 'mqtt',
    clients: /mosquitto_[ps]ub/,
    options: () => ({}),
  },
  {
    images: [
      'maildev',
      'mailhog',
      'mailpit',
      'mailcatcher',
      'smtp4dev',
      'mailcrab',
      'inbucket',
      'greenmail',
    ],
    standIn: 'smtp',
    clients: /^sendmail/,
    options: smtpOf,
  },
  {
    images: ['minio', 'localstack', 's3mock', 'rustfs', 's3rver'],
    standIn: 's3',
    clients: /^mc /,
    options: s3Of,
  },
  {
    images: ['mysql', 'mysql-server', 'mariadb', 'percona', 'percona-server'],
    standIn: 'mysql',
    clients: /(?:^|\s)(?:mysql|mariadb)(?:-?dump|-?admin)?\s/,
    options: mysqlOf,
  },
  {
    images: [
      'mongo',
      'mongodb',
      'mongodb-community-server',
      'mongodb-enterprise-server',
      'mongodb-atlas-local',
    ],
    standIn: 'mongodb',
    clients: /^(?!.*\bmongod\b).*\bmongo(?:sh|dump|restore|import)?\s/,
    options: mongodbOf,
  },
  { images: ['etcd'], standIn: 'etcd', clients: /\betcdctl\b/, options: etcdOf },
  { images: ['nats'], standIn: 'nats', clients: /^nats /, options: natsOf },
];

export const UNSUPPORTED: readonly (readonly [images: readonly string[], server: string])[] = [
  [['sqlite', 'sqlite3', 'libsql-server'], 'SQLite'],
  [['rabbitmq'], 'RabbitMQ'],
  [['kafka', 'kafka-native', 'cp-kafka', 'cp-kafka-native', 'redpanda'], 'Kafka'],
];

/** `postgres` of `docker.io/library/postgres:17-alpine`. */
export const repositoryOf = (image: string): string =>
  (image.replace(/@.*/, '').split('/').at(-1) ?? '').replace(/:.*/, '').toLowerCase();

export const standInFor = (image: string): Known | undefined =>
  KNOWN.find(({ images }) => images.includes(repositoryOf(image)));

/** The name of a server that Schism is known not to simulate. */
export const unsupportedIn = (image: string): string | undefined =>
  UNSUPPORTED.find(([images]) => images.includes(repositoryOf(image)))?.[1];

/** Settings that make no difference to a stand-in. */
const HARMLESS = /^(?:loglevel|bind|protected-mode|dir|tcp-\w+|daemonize|maxmemory-policy)$/;

function redisOf({ name, image, env, words, found }: Server): Options {
  const line = [...words, ...(env['REDIS_ARGS'] ?? env['REDIS_EXTRA_FLAGS'] ?? '').split(' ')];
  const settings = new Map<string, string[]>();
  let values: string[] = [];
  for (const word of line) {
    if (word.startsWith('--')) settings.set(word.slice(2), (values = []));
    else if (word.endsWith('.conf')) found.notes.add(`${name}: ${word} is not read`);
    else values.push(word);
  }
  const take = (setting: string) => {
    const value = settings.get(setting)?.join(' ').trim();
    settings.delete(setting);
    return value;
  };
  const [port, databases, save] = [take('port'), take('databases'), take('save')];
  // The official image ignores REDIS_PASSWORD.
  const fromEnv = image.includes('bitnami') ? env['REDIS_PASSWORD'] : undefined;
  const password = take('requirepass') ?? fromEnv;
  const primary = take('replicaof') ?? take('slaveof');
  const [isLogged, sync = 'everysec'] = [take('appendonly') === 'yes', take('appendfsync')];
  for (const setting of settings.keys()) {
    if (!HARMLESS.test(setting)) found.notes.add(`${name}: --${setting} is not applied`);
  }
  return {
    ...(port && { port: Number(port) }),
    ...(databases && { databases: Number(databases) }),
    ...(save !== undefined && { save }),
    ...(password && { password }),
    ...(primary && { replica_of: primary.replace(' ', ':') }),
    ...(isLogged && { append_only: sync === 'always' ? sync : 'everysec' }),
  };
}

function smtpOf({ env, words }: Server): Options {
  const written = /--smtp(?:-port)?[ =](?:\S*:)?(\d+)/.exec(words.join(' '))?.[1];
  const address = env['MAILDEV_SMTP_PORT'] ?? env['MP_SMTP_BIND_ADDR'] ?? env['MH_SMTP_BIND_ADDR'];
  const port = written ?? address?.replace(/.*:/, '');
  // These servers have no certificate, so they offer no TLS.
  return { starttls: false, ...(port && { port: Number(port) }) };
}

function s3Of({ name, image, env, words, found }: Server): Options {
  if (image.includes('localstack')) found.notes.add(`${name}: only S3 is simulated`);
  const written = /--address[ =]\S*:(\d+)/.exec(words.join(' '))?.[1];
  const port = written ?? env['MINIO_API_PORT_NUMBER'] ?? (image.includes('s3mock') ? '9090' : '');
  return port === '' ? {} : { port: Number(port) };
}
