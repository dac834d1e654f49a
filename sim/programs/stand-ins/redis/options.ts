/** The options of the Redis server. */
import { z } from 'zod';
import { bin, engine } from '../real/options.ts';
import { defaults, parseAddress, SAVE_POINTS } from './settings.ts';

export const address = z
  .string()
  .regex(/^[^\s:]+:\d{1,5}$/, { error: 'expected a host and a port: redis-1:6379', abort: true })
  .refine((text) => parseAddress(text).port <= 65_535, 'a port is at most 65535');

const whole = (least: number, usual: number, meaning: string) =>
  z.int32().min(least).default(usual).describe(meaning);

export const redisOptions = z.strictObject({
  engine,
  bin,
  port: z.int().min(1).max(65_535).default(defaults.port).describe('The port to listen on.'),
  databases: z
    .int()
    .min(1)
    .max(1024)
    .default(defaults.databases)
    .describe('How many numbered databases there are.'),
  password: z
    .string()
    .min(1)
    .nullable()
    .default(defaults.password)
    .describe('The password for AUTH; none by default.'),
  append_only: z
    .enum(['no', 'everysec', 'always'])
    .default(defaults.append_only)
    .describe(
      'Whether writes go to an append-only file, and when it is synced: ' +
        'every second, or before each reply.',
    ),
  save: z
    .string()
    .regex(SAVE_POINTS, 'pairs of seconds and changes, such as "60 1", or "" for no snapshots')
    .default(defaults.save)
    .describe('When a snapshot is saved, as in redis.conf. Unless it is empty, also on SIGTERM.'),
  directory: z.string().default(defaults.directory).describe('The folder for the data files.'),
  replica_of: address
    .nullable()
    .default(defaults.replica_of)
    .describe('The primary to follow, as host:port. Replication is asynchronous.'),
  replica_priority: whole(
    0,
    defaults.replica_priority,
    'Sentinel promotes the replica with the lowest priority, and never one with 0.',
  ),
  min_replicas_to_write: whole(
    0,
    defaults.min_replicas_to_write,
    'With fewer replicas than this, writes fail with NOREPLICAS.',
  ),
  min_replicas_max_lag: whole(
    0,
    defaults.min_replicas_max_lag,
    'A replica counts for this many seconds after its last acknowledgement.',
  ),
  repl_timeout: whole(1, defaults.repl_timeout, 'Seconds of silence that end a replication link.'),
  repl_ping_replica_period: whole(
    1,
    defaults.repl_ping_replica_period,
    'Seconds between the pings that a primary sends to its replicas.',
  ),
  timeout: whole(0, defaults.timeout, 'Seconds after which an idle client is closed; 0 is never.'),
});

export type RedisOptions = z.input<typeof redisOptions>;
