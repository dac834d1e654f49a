/** The stand-ins that the variables of a `.env` file imply. */

type Env = Readonly<Record<string, string>>;

export interface Implied {
  /** By the name of the stand-in, which is also its host name: its addresses on `localhost`. */
  readonly standIns: ReadonlyMap<string, readonly string[]>;
  /** Replaces the addresses of other hosts, so that a test contains no value of the file. */
  readonly env: Env;
  readonly notes: readonly string[];
}

interface Kind {
  readonly name: string;
  readonly port: number;
  readonly scheme: string;
  isUrl(url: URL, variable: string): boolean;
  /** Matches what comes before `_HOST`. */
  readonly prefix: RegExp;
}

const kind = (name: string, port: number, schemes: RegExp, prefix: RegExp): Kind => ({
  name,
  port,
  scheme: name,
  prefix,
  isUrl: ({ protocol }) => schemes.test(protocol),
});

const S3 = /(?:^|_)(?:S3|MINIO)(?:_|$)/;

const KINDS: readonly Kind[] = [
  kind('mysql', 3306, /^(?:mysql2?|mariadb):/, /(?:^|_)(?:MYSQL|MARIADB)$/),
  kind('mongodb', 27_017, /^mongodb(?:\+srv)?:/, /(?:^|_)MONGO(?:DB)?$/),
  kind('postgres', 5432, /^postgres(?:ql)?:/, /(?:^|_)(?:PG|POSTGRES(?:QL)?|DB|DATABASE|TYPEORM)$/),
  kind('redis', 6379, /^rediss?:/, /(?:^|_)(?:REDIS|VALKEY)$/),
  kind('smtp', 25, /^smtps?:/, /(?:^|_)(?:SMTP|E?MAIL(?:ER)?)$/),
  kind('nats', 4222, /^nats:/, /(?:^|_)NATS$/),
  kind('mqtt', 1883, /^mqtts?:/, /(?:^|_)MQTT$/),
  {
    ...kind('s3', 9000, /^http/, S3),
    scheme: 'http',
    isUrl: ({ protocol }, name) =>
      protocol.startsWith('http') && S3.test(name) && /ENDPOINT/.test(name),
  },
];

/** These check logins, so a service gets the account and the database that they start with. */
const CHECKS_LOGIN: ReadonlyMap<string, Env> = new Map([
  ['mysql', { 'USER(?:_?NAME)?': 'root', 'PASS(?:WORD)?|PWD': '', 'NAME|DATABASE|DB': 'app' }],
  ['mongodb', { 'USER(?:_?NAME)?|PASS(?:WORD)?|PWD': '' }],
]);

/** The kind that the value of `DB_PORT` or `DB_TYPE` names. */
const kindNamed = (value = '') =>
  KINDS.find(
    (one) =>
      CHECKS_LOGIN.has(one.name) &&
      (value === String(one.port) || one.isUrl(URL.parse(`${value}:`) ?? new URL('x:'), '')),
  );

const UNSUPPORTED: readonly (readonly [RegExp, string])[] = [
  [/^(?:sqlite3?\b|file:.*\.(?:db|sqlite3?)\b)/, 'SQLite'],
  [/^amqps?:|^5672$/, 'RabbitMQ'],
  [/^kafka:|:9092\b/, 'Kafka'],
];

const unsupportedIn = (value = '') => UNSUPPORTED.find(([pattern]) => pattern.test(value))?.[1];

const isLocal = (host: string) => /^(?:localhost|127\.0\.0\.1|\[?::1\]?)$/.test(host);

const DRIVERS: Readonly<Record<string, RegExp>> = {
  mysql: /^(?:mysql2?|mariadb)$/,
  mongodb: /^(?:mongodb|mongoose)$/,
  postgres: /^(?:pg|pg-promise|postgres)$/,
};

/** `packages`: the service's dependencies. A sole driver says what kind `DB_HOST` is. */
export function impliedBy(variables: Env, packages: readonly string[] = []): Implied {
  const driven = KINDS.filter(({ name }) => packages.some((one) => DRIVERS[name]?.test(one)));
  const sole = driven.length === 1 ? driven[0] : undefined;
  const standIns = new Map<string, readonly string[]>();
  const env: Record<string, string> = {};
  const notes: string[] = [];
  const add = ({ name, port }: Kind, localPort: string | null) => {
    const from = Number(localPort) || port;
    const local = localPort === null ? [] : [`localhost:${from}${from === port ? '' : `:${port}`}`];
    standIns.set(name, [...new Set([...(standIns.get(name) ?? []), ...local])]);
  };
  for (const [name, value] of Object.entries(variables)) {
    const unsupported = unsupportedIn(value);
    // SQLite needs no server, and its drivers run on the real `node`.
    if (unsupported !== undefined && unsupported !== 'SQLite')
      notes.push(`${name}: ${unsupported} is not supported`);
    const url = URL.parse(value);
    const ofUrl = url === null ? undefined : KINDS.find((one) => one.isUrl(url, name));
    if (url !== null && ofUrl !== undefined) {
      // Stand-ins for these have no TLS, and Redis rejects a password that it does not have.
      const isSecured =
        /(?<!postgre)(?<!redi)s:$|^rediss:/.test(url.protocol) || /ssl/.test(url.search);
      const isUsable =
        isLocal(url.hostname) &&
        !isSecured &&
        !(ofUrl.name === 'redis' && url.password) &&
        !CHECKS_LOGIN.has(ofUrl.name);
      add(ofUrl, isUsable ? url.port : null);
      if (!isUsable) env[name] = simulatedUrl(ofUrl, url);
    }
    const [, prefix = '', joint = ''] = /^(.*?)(_?)HOST(?:NAME)?$/.exec(name) ?? [];
    const beside = (word: string) => `${prefix}${joint}${word}`;
    const hints = ['PORT', 'TYPE', 'DIALECT', 'CLIENT', 'CONNECTION'].map(
      (word) => variables[beside(word)],
    );
    const byName = KINDS.find((one) => one.prefix.test(prefix));
    const byDriver = /^(?:DB|DATABASE|TYPEORM)$/.test(prefix) ? sole : undefined;
    const ofHost = byName && (hints.map(kindNamed).find(Boolean) ?? byDriver ?? byName);
    const isOther = hints.some((hint) => unsupportedIn(hint));
    if (ofHost === undefined || value === '' || value.includes('://') || isOther) continue;
    const port = variables[beside('PORT')];
    add(ofHost, isLocal(value) ? (port ?? '') : null);
    if (!isLocal(value)) env[name] = ofHost.name;
    if (!isLocal(value) && port !== undefined) env[beside('PORT')] = String(ofHost.port);
    if (ofHost.name === 'redis' && variables[beside('PASSWORD')]) env[beside('PASSWORD')] = '';
    for (const [words, simulated] of Object.entries(CHECKS_LOGIN.get(ofHost.name) ?? {})) {
      const names = Object.keys(variables).filter((one) => one.startsWith(beside('')));
      for (const one of names)
        if (new RegExp(`^(?:${words})$`).test(one.slice(beside('').length))) env[one] = simulated;
    }
  }
  // Its address is often in the code, because it needs no account and no tables.
  if (sole?.name === 'mongodb' && !standIns.has(sole.name)) add(sole, '');
  return { standIns, env, notes };
}

function simulatedUrl({ name, scheme, port }: Kind, url: URL): string {
  const { pathname, protocol, search } = url;
  if (name === 'postgres') return `postgres://postgres@postgres:${port}/postgres`;
  if (name === 'mysql') return `mysql://root@mysql:${port}/app`;
  // A replica set waits for a majority by default, which one server does by syncing its journal.
  const isSynced = /\+srv|\b(?:w=majority|journal=true|replicaSet=)/.test(protocol + search);
  if (name === 'mongodb') return `mongodb://mongodb:${port}/app${isSynced ? '?w=majority' : ''}`;
  return `${scheme}://${name}:${port}${/^\/\d+$/.test(pathname) ? pathname : ''}`;
}
