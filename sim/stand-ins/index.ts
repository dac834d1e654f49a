/** Stand-ins are simulated services (fakes) that run as nodes. These functions configure them. */
import { httpOptions, type HttpRoutes } from './http/options.ts';
import { mqttOptions, type MqttOptions } from './mqtt/options.ts';
import { postgresOptions, type PostgresOptions } from './postgres/options.ts';
import { redisOptions, type RedisOptions } from './redis/options.ts';
import { s3Options, type S3Options } from './s3/options.ts';
import { sentinelOptions, type SentinelOptions } from './sentinel/options.ts';
import { smtpOptions, type SmtpOptions } from './smtp/options.ts';

export interface StandIn {
  readonly standIn: string;
  /** Validated, with defaults filled in. The program does not check them again. */
  readonly options: Readonly<Record<string, unknown>>;
}

/** The schema of each service's options, by the name that a scenario uses. */
export const standIns = {
  http: httpOptions,
  mqtt: mqttOptions,
  postgres: postgresOptions,
  redis: redisOptions,
  s3: s3Options,
  sentinel: sentinelOptions,
  smtp: smtpOptions,
} as const;

/** A Redis server. */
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
