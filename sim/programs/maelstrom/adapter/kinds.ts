/** The five kinds: which workload of Maelstrom each one is, and how its data is read in the end. */
import { z, type ZodType } from 'zod';
import type { Plain } from '../../../engine/index.ts';
import type { AdapterWorkload, MaelstromConfig } from '../../../scenario/index.ts';
import { list } from '../messages.ts';
import type { Offsets, Polled } from '../workloads/kafka-check.ts';
import { stepsOf } from '../workloads/stores.ts';
import type { Body } from '../workloads/workload.ts';

/** The field of a reply that holds the result of an operation. */
interface Result {
  readonly field: string;
  readonly shape: ZodType;
  readonly expected: string;
}

/** A value under a key. A set and a counter have the single key 0. */
export type Item = readonly [key: number, value: Plain];

export interface Kind {
  readonly title: string;
  readonly settings: Pick<MaelstromConfig, 'workload'> & Partial<MaelstromConfig>;
  /** By operation; null if it has no result. */
  readonly results: Readonly<Record<string, Result | null>>;
  /** What a read returns while there is no data. */
  readonly empty: string;
  readonly hasKeys: boolean;
  /** Whether a stale read can be a violation. */
  readonly checksFreshness?: true;
  /** What the final reads must eventually show, beyond what the checker demands at any time. */
  readonly converges: 'elements' | 'sum' | null;
  readOf(key: number): Body;
  writeOf(key: number, value: number): Body;
  /** The read that continues a reply, if a database may answer in pages. */
  nextPage?(request: Body, reply: Body): Body | null;
  writtenBy(request: Body): Item[];
  shownBy(request: Body, reply: Body): Item[];
}

const keyOf = (request: Body): number => Number(request['key']);

const register: Kind = {
  title: 'reads, writes and compare-and-sets are linearizable',
  // A key soon retires, because a later write would hide the loss of an earlier one.
  settings: { workload: 'lin-kv', key_count: 2, max_writes_per_key: 4 },
  results: {
    read: {
      field: 'value',
      shape: z.int().nullable(),
      expected: 'an integer, or null for a key without a value',
    },
    write: null,
    cas: null,
  },
  empty: 'null',
  hasKeys: true,
  checksFreshness: true,
  converges: null,
  readOf: (key) => ({ type: 'read', key }),
  writeOf: (key, value) => ({ type: 'write', key, value }),
  writtenBy: (request) =>
    request.type === 'read' ? [] : [[keyOf(request), request['value'] ?? request['to'] ?? null]],
  shownBy: (request, { value = null }) => (value === null ? [] : [[keyOf(request), value]]),
};

const set: Kind = {
  title: 'eventually every node has every element',
  settings: { workload: 'g-set' },
  results: {
    add: null,
    read: { field: 'value', shape: list(z.int()), expected: 'an array of integers' },
  },
  empty: '[]',
  hasKeys: false,
  converges: 'elements',
  readOf: () => ({ type: 'read' }),
  writeOf: (_, element) => ({ type: 'add', element }),
  writtenBy: ({ element }) => (element === undefined ? [] : [[0, element]]),
  shownBy: (_, { value = [] }) => (value as number[]).map((element) => [0, element]),
};

const counter: Kind = {
  title: 'eventually every node reads the sum of all additions',
  settings: { workload: 'g-counter' },
  results: { add: null, read: { field: 'value', shape: z.int(), expected: 'an integer' } },
  empty: '0',
  hasKeys: false,
  converges: 'sum',
  readOf: () => ({ type: 'read' }),
  writeOf: (_, delta) => ({ type: 'add', delta }),
  writtenBy: ({ delta }) => (delta === undefined ? [] : [[0, delta]]),
  shownBy: (_, { value = 0 }) => (value === 0 ? [] : [[0, value]]),
};

const log: Kind = {
  title: 'an offset has one message, and eventually every node has every message',
  settings: { workload: 'kafka', key_count: 2 },
  results: {
    send: { field: 'offset', shape: z.int().min(0), expected: 'an offset of 0 or more' },
    poll: {
      field: 'msgs',
      shape: z.record(z.string(), list(z.tuple([z.int(), z.int()]))),
      expected: 'pairs of integers, [offset, msg], for each key',
    },
  },
  empty: '[]',
  hasKeys: true,
  converges: 'elements',
  readOf: (key) => ({ type: 'poll', offsets: { [key]: 0 } }),
  writeOf: (key, msg) => ({ type: 'send', key: String(key), msg }),
  nextPage(request, reply) {
    const [key = '', asked = 0] = Object.entries(request['offsets'] as Offsets)[0] ?? [];
    const last = (reply['msgs'] as Polled)[key]?.at(-1)?.[0] ?? -1;
    return last < asked ? null : { type: 'poll', offsets: { [key]: last + 1 } };
  },
  writtenBy: (request) =>
    request.type === 'send' ? [[keyOf(request), request['msg'] ?? null]] : [],
  shownBy: (_, { msgs = {} }) =>
    Object.entries(msgs as Polled).flatMap(([key, pairs]) =>
      pairs.map(([, message]): Item => [Number(key), message]),
    ),
};

const step = z.union([
  z.tuple([z.literal('append'), z.int(), z.int()]),
  z.tuple([z.literal('r'), z.int(), z.array(z.int()).nullable()]),
]);

const listAppend: Kind = {
  title: 'transactions keep their isolation level, and eventually every node has every append',
  settings: { workload: 'txn-list-append', key_count: 4 },
  results: {
    txn: {
      field: 'txn',
      shape: z.array(step),
      expected: 'the steps of the request, with an array of integers in each read',
    },
  },
  empty: 'an empty list',
  checksFreshness: true,
  hasKeys: true,
  converges: 'elements',
  readOf: (key) => ({ type: 'txn', txn: [['r', key, null]] }),
  writeOf: (key, element) => ({ type: 'txn', txn: [['append', key, element]] }),
  writtenBy: (request) =>
    stepsOf(request)
      .filter(([kind]) => kind === 'append')
      .map(([, key, element]) => [key as number, element]),
  shownBy: (_, reply) =>
    stepsOf(reply)
      .filter(([kind]) => kind === 'r')
      .flatMap(([, key, elements]) =>
        ((elements ?? []) as number[]).map((element): Item => [key as number, element]),
      ),
};

export const kinds: Readonly<Record<Exclude<AdapterWorkload['kind'], 'replicas'>, Kind>> = {
  register,
  set,
  counter,
  log,
  'list-append': listAppend,
};
