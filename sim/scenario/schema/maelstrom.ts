/** The schema of `maelstrom`: a node that speaks Maelstrom's protocol, and its test. */
import { z } from 'zod';
import { duration, FILE_PATH } from '../../support/values/index.ts';

const maelstromWorkloads = [
  'broadcast',
  'echo',
  'g-counter',
  'g-set',
  'kafka',
  'lin-kv',
  'pn-counter',
  'txn-list-append',
  'txn-rw-register',
  'unique-ids',
] as const;

export const maelstromServices: readonly string[] = ['lin-kv', 'seq-kv', 'lww-kv', 'lin-tso'];

const count = (most: number) => z.int().min(1).max(most);

const operation = z
  .strictObject({
    at: duration.describe('When it begins, or as soon after that as its client is free.'),
    client: z
      .string()
      .regex(/^c[1-9]\d*$/, { error: 'expected a client: c1' })
      .describe('c1 talks to n0, c2 to n1, and so on in turn.'),
    body: z
      .looseObject({ type: z.string().describe('The type of the request.') })
      .describe('The request, without msg_id.'),
  })
  .describe('One request of a client.');

export const maelstromConfig = z
  .strictObject({
    bin: z
      .string()
      .regex(FILE_PATH, { error: 'expected a file: ./node.js' })
      .describe('The node: a Linux executable, a script, or a JavaScript or TypeScript file.'),
    args: z.array(z.string().describe('An argument.')).default([]).describe('Its arguments.'),
    workload: z.enum(maelstromWorkloads).default('lin-kv').describe('The Maelstrom workload.'),
    node_count: count(100).default(5).describe('How many nodes run it; they are n0, n1, …'),
    concurrency: count(1000).optional().describe('How many clients. Default: one for each node.'),
    time_limit: duration.default(60_000_000).describe('How long requests and faults continue.'),
    rate: z.number().min(0).max(100_000).default(5).describe('Total requests per second.'),
    latency: z
      .number()
      .min(0)
      .max(60_000)
      .default(0)
      .describe('The mean latency between nodes in milliseconds; at least 0.5 is simulated.'),
    latency_dist: z
      .enum(['constant', 'uniform', 'exponential'])
      .default('constant')
      .describe('How latencies are distributed.'),
    nemesis_interval: duration
      .default(10_000_000)
      .describe('The mean time between the start of a fault and its end, and until the next.'),
    topology: z
      .enum(['grid', 'line', 'total', 'tree', 'tree2', 'tree3', 'tree4'])
      .default('grid')
      .describe('The neighbours that the broadcast workload suggests.'),
    consistency_models: z
      .array(z.string().describe('An isolation level.'))
      .min(1)
      .default(['strict-serializable'])
      .describe('The isolation levels that transactions must satisfy.'),
    key_count: count(10_000).optional().describe('How many keys are in use at a time.'),
    max_txn_length: count(100).default(4).describe('The most steps in a transaction.'),
    max_writes_per_key: count(100_000)
      .default(16)
      .describe('The number of writes after which a key is replaced.'),
    availability: z
      .number()
      .min(0)
      .max(1)
      .optional()
      .describe('The share of requests that have to succeed.'),
    operations: z
      .array(operation)
      .optional()
      .describe('Fixed requests to send instead of random ones. A shrunk failure lists them.'),
  })
  .describe('A node that speaks the Maelstrom protocol, and its workload.');

export type MaelstromConfig = z.output<typeof maelstromConfig>;
export type MaelstromOperation = z.output<typeof operation>;
