/**
 * The settings of a Redis server. The program imports this file, so it avoids the schema library.
 */
export interface Settings {
  port: number;
  databases: number;
  password: string | null;
  /** Whether writes go to a file, and when that file is synced. */
  append_only: 'no' | 'everysec' | 'always';
  /** Pairs of seconds and changes, as in redis.conf. */
  save: string;
  directory: string;
  /** The primary that this server follows, as `host:port`. */
  replica_of: string | null;
  replica_priority: number;
  min_replicas_to_write: number;
  /** This and the following settings are in seconds. */
  min_replicas_max_lag: number;
  repl_timeout: number;
  repl_ping_replica_period: number;
  timeout: number;
}

export const defaults: Readonly<Settings> = {
  port: 6379,
  databases: 16,
  password: null,
  append_only: 'no',
  save: '3600 1 300 100 60 10000',
  directory: '.',
  replica_of: null,
  replica_priority: 100,
  min_replicas_to_write: 0,
  min_replicas_max_lag: 10,
  repl_timeout: 60,
  repl_ping_replica_period: 10,
  timeout: 0,
};

/** The longest delay of a timer. */
export const maxDelayMs = 2_147_483_647;

export const SAVE_POINTS = /^(?:[1-9]\d* \d+(?: [1-9]\d* \d+)*)?$/;

export interface Address {
  readonly host: string;
  readonly port: number;
}

export function parseAddress(text: string): Address {
  const colon = text.lastIndexOf(':');
  return { host: text.slice(0, colon), port: Number(text.slice(colon + 1)) };
}

export const formatAddress = ({ host, port }: Address): string => `${host}:${port}`;
