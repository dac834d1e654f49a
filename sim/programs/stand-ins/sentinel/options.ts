/** The options of a Redis Sentinel. */
import { z } from 'zod';
import { bin, engine } from '../real/options.ts';
import { address } from '../redis/options.ts';

export const sentinelOptions = z.strictObject({
  engine,
  bin,
  name: z
    .string()
    .regex(/^[\w.-]+$/, 'letters, digits, dots, dashes and underscores')
    .describe('The name by which clients ask for the primary.'),
  primary: address.describe('The first primary, as host:port. Sentinel finds its replicas itself.'),
  port: z.int().min(1).max(65_535).default(26_379).describe('The port to listen on.'),
  quorum: z
    .int()
    .min(1)
    .nullable()
    .default(null)
    .describe('How many Sentinels must agree that the primary is down; default: a majority.'),
  down_after_ms: z
    .int32()
    .min(100)
    .default(1000)
    .describe('A server is down after this much silence. Redis uses 30 s, longer than most runs.'),
  failover_timeout_ms: z
    .int32()
    .min(100)
    .default(3000)
    .describe('How long a failover may take (Redis: 180 s). It is retried after twice that.'),
  password: z
    .string()
    .min(1)
    .nullable()
    .default(null)
    .describe('The password of the Redis servers. Sentinel itself has none.'),
  directory: z.string().default('.').describe('The folder for its state file.'),
});

export type SentinelOptions = z.input<typeof sentinelOptions>;
/** The options with their defaults, as the program receives them. */
export type SentinelSettings = z.output<typeof sentinelOptions>;
