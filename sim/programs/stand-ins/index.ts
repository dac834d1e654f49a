/** Stand-ins are simulated services (fakes) that run as nodes. These functions configure them. */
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

export interface StandIn {
  readonly standIn: string;
  /** Validated, with defaults filled in. The program does not check them again. */
  readonly options: Readonly<Record<string, unknown>>;
}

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

/** Redis: an imitation that needs no install, or with `engine: 'server'` the installed one. */
export const redis = (options: RedisOptions = {}): StandIn => ({
  standIn: 'redis',
  options: redisOptions.parse(options),
});

/** A Redis Sentinel, which promotes a replica when the primary is down. */
export const sentinel = (options: SentinelOptions): StandIn => ({
  standIn: 'sentinel',
  options: sentinelOptions.parse(options),
});

/** An HTTP service that answers from a table. */
export const http = (routes: HttpRoutes, port = 80): StandIn => ({
  standIn: 'http',
  options: httpOptions.parse({ port, routes }),
});

/** An MQTT broker. It needs the package aedes. */
export const mqtt = (options: MqttOptions = {}): StandIn => ({
  standIn: 'mqtt',
  options: mqttOptions.parse(options),
});

/** Postgres: the installed server if there is one, else the package @electric-sql/pglite. */
export const postgres = (options: PostgresOptions = {}): StandIn => ({
  standIn: 'postgres',
  options: postgresOptions.parse(options),
});

/** A mail server, in place of MailDev, MailHog, Mailpit or a provider's relay. */
export const smtp = (options: SmtpOptions = {}): StandIn => ({
  standIn: 'smtp',
  options: smtpOptions.parse(options),
});

/** An object store with the API of S3, in place of AWS, MinIO or LocalStack. */
export const s3 = (options: S3Options = {}): StandIn => ({
  standIn: 's3',
  options: s3Options.parse(options),
});

/** The installed etcd. With `count`, a cluster. */
export const etcd = (options: EtcdOptions = {}): StandIn => ({
  standIn: 'etcd',
  options: etcdOptions.parse(options),
});

/** The installed NATS server, with JetStream. With `count`, a cluster. */
export const nats = (options: NatsOptions = {}): StandIn => ({
  standIn: 'nats',
  options: natsOptions.parse(options),
});

/** The installed MariaDB or MySQL. With `count`, a primary and its replicas. */
export const mysql = (options: MysqlOptions = {}): StandIn => ({
  standIn: 'mysql',
  options: mysqlOptions.parse(options),
});

/** The installed MongoDB. With `count`, a replica set. */
export const mongodb = (options: MongodbOptions = {}): StandIn => ({
  standIn: 'mongodb',
  options: mongodbOptions.parse(options),
});
