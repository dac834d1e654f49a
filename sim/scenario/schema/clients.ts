/** What clients do and when they do it (`workload`). */
import { z } from 'zod';
import { duration, pause, probability } from '../../support/values/index.ts';

export const operationKinds = [
  'register',
  'map',
  'append',
  'counter',
  'list-append',
  'bank',
] as const;

const keys = (fallback: number) =>
  z.int().min(1).max(100_000).default(fallback).describe('The number of keys.');
const hotKeys = (fallback: number) =>
  z.int().min(0).default(fallback).describe('How many of the keys are hot; 0: none.');
const hot = (fallback: number) =>
  probability.default(fallback).describe('The share of operations that go to a hot key.');
const reads = probability.default(0.5).describe('The share of operations that only read.');
const cas = probability.default(0).describe('The share that are compare-and-swaps.');
const values = z
  .int()
  .min(1)
  .optional()
  .describe('The number of distinct values. Default: every written value is unique.');

/** The operation mixes that `sim/history/workloads` implements. */
const operations = z.discriminatedUnion(
  'kind',
  [
    z
      .strictObject({ kind: z.literal('register').describe('One register.'), reads, cas, values })
      .describe('Reads, writes and compare-and-swaps of one register.'),
    z
      .strictObject({
        kind: z.literal('map').describe('A map of registers.'),
        reads,
        cas,
        values,
        keys: keys(10),
        hot_keys: hotKeys(1),
        hot: hot(0.5),
        deletes: probability
          .default(0)
          .describe(
            'The share of deletes among operations other than reads and compare-and-swaps.',
          ),
      })
      .describe('Register operations on many keys, some of which may be hot.'),
    z
      .strictObject({
        kind: z.literal('append').describe('Strings that are appended to.'),
        reads,
        keys: keys(5),
        hot_keys: hotKeys(0),
        hot: hot(0),
        puts: probability
          .default(0)
          .describe('The share of writes that are puts, which replace the whole string.'),
      })
      .describe('Appends of unique words to strings.'),
    z
      .strictObject({
        kind: z.literal('counter').describe('Counters.'),
        reads,
        keys: keys(1),
        hot_keys: hotKeys(0),
        hot: hot(0),
        max_step: z.int().min(1).default(1).describe('The largest amount of one addition.'),
      })
      .describe('Additions to counters.'),
    z
      .strictObject({
        kind: z.literal('list-append').describe('Transactions over lists.'),
        reads: probability.default(0.5).describe('The share of steps that only read.'),
        keys: keys(3),
        max_steps: z.int().min(1).max(100).default(4).describe('The most steps in a transaction.'),
        renew_after: z
          .int()
          .min(1)
          .default(20)
          .describe('A client switches to new lists after this many transactions.'),
      })
      .describe('Transactions that read lists and append unique values to them.'),
    z
      .strictObject({
        kind: z.literal('bank').describe('Transfers between accounts.'),
        reads: probability.default(0.5).describe('The share of operations that read all balances.'),
        accounts: z.int().min(2).max(10_000).default(5).describe('How many accounts there are.'),
        opening: z.int().min(0).default(100).describe('The initial balance of each account.'),
        max_amount: z.int().min(1).default(20).describe('The largest amount of one transfer.'),
      })
      .describe('Transfers: the sum of all balances stays the same.'),
  ],
  { error: `expected a kind of operations: ${operationKinds.join(', ')}` },
);

const openLoop = {
  per_second: z.number().positive().max(1_000_000).describe('The total rate of all clients.'),
  queue: z
    .enum(['per-client', 'shared'])
    .optional()
    .describe(
      'With `shared`, an arrival waits only if all clients are busy. By default it belongs to ' +
        'one client, and waits for that one.',
    ),
};

const arrivals = z.discriminatedUnion(
  'kind',
  [
    z
      .strictObject({
        kind: z.literal('closed').describe('A client waits for its response.'),
        pause_min: pause.default(5_000).describe('The shortest pause after a response.'),
        pause_max: pause.default(10_000).describe('The longest pause after a response.'),
      })
      .describe('Closed loop: a client pauses between a response and its next operation.'),
    z
      .strictObject({
        kind: z.literal('fixed-rate').describe('Evenly spaced.'),
        ...openLoop,
      })
      .describe('Open loop: operations begin at fixed times, regardless of responses.'),
    z
      .strictObject({
        kind: z.literal('poisson').describe('At random times.'),
        ...openLoop,
      })
      .describe('Open loop: operations begin at random times, with a given mean rate.'),
  ],
  { error: 'expected a kind of arrivals: closed, fixed-rate, poisson' },
);

export const workloadConfig = z
  .strictObject({
    clients: z
      .int()
      .min(0)
      .max(1000)
      .default(1)
      .describe('How many clients there are; they are c1, c2, …'),
    operations: z
      .union([z.enum(operationKinds).describe('A kind with its defaults.'), operations], {
        error: `expected ${operationKinds.join(', ')}, or { kind: …, … }`,
      })
      .default('register')
      .describe('What clients do: register, or { kind: map, keys: 20, reads: 0.8 }.'),
    arrivals: arrivals
      .prefault({ kind: 'closed' })
      .describe('When clients begin their operations. Default: closed loop, 5 to 10 ms apart.'),
    limit: z
      .int()
      .min(1)
      .optional()
      .describe('How many operations each client makes. Default: as many as time allows.'),
    updates: z
      .int()
      .min(0)
      .optional()
      .describe('After this many operations a client only reads. Default: it keeps writing.'),
    final_reads: z
      .strictObject({
        from: duration.describe('At this time all faults are healed, and clients stop writing.'),
        spread: duration.describe('Reads must agree this long after the last write and fault.'),
      })
      .optional()
      .describe(
        'The end of a run that checks eventual consistency. Default: with that requirement, it ' +
          'is added after `duration`, unless `limit` or `updates` is set.',
      ),
  })
  .describe('The clients. Each has at most one operation in flight.');

/** The operations of a workload in full. */
export type OperationsConfig = z.output<typeof operations>;
export type WorkloadConfig = z.output<typeof workloadConfig>;

/** Expands the name of a kind to its default settings. */
export function inFull(config: WorkloadConfig['operations']): OperationsConfig {
  return typeof config === 'string' ? operations.parse({ kind: config }) : config;
}
