/** Stand-ins are simulated services (fakes) that run as nodes. These functions configure them. */
import { optionsMessage } from './check/options.ts';
import { httpOptions, type HttpRoutes } from './http/options.ts';
import { mqttOptions, type MqttOptions } from './mqtt/options.ts';
import { postgresOptions, type PostgresOptions } from './postgres/options.ts';
import { etcdOptions, type EtcdOptions } from './real/etcd.ts';
import { mongodbOptions, type MongodbOptions } from './real/mongodb.ts';
import { mysqlOptions, type MysqlOptions } from './real/mysql.ts';
import { natsOptions, type NatsOptions } from './real/nats.ts';
import { redisOptions, type RedisOptions } from './redis/options.ts';
import { s3Options, type S3Options } from './s3/options.ts';
import { sentinelOptions, type SentinelOptions } from './sentinel/options.ts';
import { smtpOptions, type SmtpOptions } from './smtp/options.ts';

export type { Exchange, Launch, Probe, Server, ServerNode, ViewTools } from './real/server.ts';

/** A configured service. Pass it as a program, or as its `run`. */
export interface StandIn {
  readonly standIn: string;
  /** Validated, with defaults filled in. The program does not check them again. */
  readonly options: Readonly<Record<string, unknown>>;
}

/**
 * Tells TypeScript what `finally` gets for a stand-in. The key never exists. It is optional, so
 * that one variable can hold stand-ins of several kinds.
 */
export type StandInOf<Kind extends string> = StandIn & { readonly [Key in `~${Kind}`]?: never };

/** The schema of each service's options, by the name that a scenario uses. */
export const standIns = {
  etcd: etcdOptions,
  http: httpOptions,
  mongodb: mongodbOptions,
  mqtt: mqttOptions,
  mysql: mysqlOptions,
  nats: natsOptions,
  postgres: postgresOptions,
  redis: redisOptions,
  s3: s3Options,
  sentinel: sentinelOptions,
  smtp: smtpOptions,
} as const;

function configured(standIn: keyof typeof standIns, given: unknown): StandIn {
  const schema = standIns[standIn];
  const parsed = schema.safeParse(given);
  if (parsed.success) return { standIn, options: parsed.data };
  throw new TypeError(optionsMessage(standIn, schema, given));
}

/** Redis: an imitation that needs no install, or with `engine: 'server'` the installed one. */
export const redis = (options: RedisOptions = {}): StandInOf<'redis'> =>
  configured('redis', options);

/** A Redis Sentinel, which promotes a replica when the primary is down. */
export const sentinel = (options: SentinelOptions): StandIn => configured('sentinel', options);

/** An HTTP service that answers from a table. */
export const http = (routes: HttpRoutes, port = 80): StandInOf<'http'> =>
  configured('http', { port, routes });

/** An MQTT broker. It needs the package aedes. */
export const mqtt = (options: MqttOptions = {}): StandIn => configured('mqtt', options);

/** Postgres: the installed server if there is one, else the package `@electric-sql/pglite`. */
export const postgres = (options: PostgresOptions = {}): StandInOf<'postgres'> =>
  configured('postgres', options);

/** A mail server, in place of MailDev, MailHog, Mailpit or a provider's relay. */
export const smtp = (options: SmtpOptions = {}): StandInOf<'smtp'> => configured('smtp', options);

/** An object store with the API of S3, in place of AWS, MinIO or LocalStack. */
export const s3 = (options: S3Options = {}): StandInOf<'s3'> => configured('s3', options);

/** The installed etcd. With `count`, a cluster. */
export const etcd = (options: EtcdOptions = {}): StandIn => configured('etcd', options);

/** The installed NATS server, with JetStream. With `count`, a cluster. */
export const nats = (options: NatsOptions = {}): StandIn => configured('nats', options);

/** The installed MariaDB or MySQL. With `count`, a primary and its replicas. */
export const mysql = (options: MysqlOptions = {}): StandIn => configured('mysql', options);

/** The installed MongoDB. With `count`, a replica set. */
export const mongodb = (options: MongodbOptions = {}): StandIn => configured('mongodb', options);
