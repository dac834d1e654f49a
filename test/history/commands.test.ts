/** Every command that a workload can issue, and the times at which its clients issue them. */
import { expect, test } from 'vitest';
import type { Command } from '../../sim/engine/index.ts';
import { createArrivals } from '../../sim/history/arrivals.ts';
import {
  createWorkload,
  type OperationsConfig,
  type WorkloadConfig,
} from '../../sim/history/workload.ts';
import { everyOutcome, range } from '../models/property.ts';

const keys = { keys: 1, hotKeys: 0, hotPercent: 0 };
const mix = { readPercent: 0, casPercent: 0, distinctValues: null };

const workloadOf = (operations: OperationsConfig, more: Partial<WorkloadConfig> = {}) =>
  createWorkload({
    clients: 3,
    operations,
    arrivals: { kind: 'closed', pauseMinMs: 0, pauseMaxMs: 0 },
    limit: null,
    ...more,
  });

const textOf = (command: Command | null): string =>
  Object.values<unknown>(command ?? {})
    .map(String)
    .join(' ')
    .replaceAll('null', '');

/** The fifth operation of the second of three clients is the 14th of all. */
test.each<[OperationsConfig, Record<string, number>]>([
  [
    { kind: 'register', ...mix, readPercent: 30 },
    { 'get k1': 30, 'put k1 14': 70 },
  ],
  [
    { kind: 'register', ...mix, casPercent: 1 },
    { 'cas k1  14': 1, 'put k1 14': 99 },
  ],
  [
    { kind: 'register', ...mix, distinctValues: 2 },
    { 'put k1 1': 1, 'put k1 2': 1 },
  ],
  [
    { kind: 'map', ...mix, ...keys, deletePercent: 99 },
    { 'delete k1': 99, 'put k1 14': 1 },
  ],
  [{ kind: 'map', ...mix, ...keys, casPercent: 100, deletePercent: 100 }, { 'cas k1  14': 1 }],
  [
    { kind: 'append', ...keys, readPercent: 0, putPercent: 20 },
    { 'put k1 c2.5;': 20, 'append k1 c2.5;': 80 },
  ],
  [
    { kind: 'append', keys: 3, hotKeys: 1, hotPercent: 60, readPercent: 100, putPercent: 0 },
    { 'get k1': 60, 'get k2': 40, 'get k3': 40 },
  ],
  [
    { kind: 'counter', keys: 2, hotKeys: 5, hotPercent: 1, readPercent: 100, maxStep: 1 },
    { 'get k1': 1, 'get k2': 1 },
  ],
  [
    { kind: 'counter', ...keys, readPercent: 0, maxStep: 2 },
    { 'add k1 1': 1, 'add k1 2': 1 },
  ],
  [
    { kind: 'bank', accounts: 2, opening: 9, maxAmount: 1, readPercent: 10 },
    { 'balances a1,a2 9': 10, 'transfer a1 a2 1 9': 90, 'transfer a2 a1 1 9': 90 },
  ],
  [
    { kind: 'list-append', keys: 2, maxSteps: 1, readPercent: 100, renewAfter: 5 },
    { 'txn r,k1,': 1, 'txn r,k2,': 1 },
  ],
  [
    { kind: 'list-append', keys: 1, maxSteps: 2, readPercent: 0, renewAfter: 2 },
    { 'txn append,k3,27': 1, 'txn append,k3,27,append,k3,28': 1 },
  ],
])('the draws of %j give %j', (operations, expected) => {
  const counts: Record<string, number> = {};
  for (const text of everyOutcome((draw) => textOf(workloadOf(operations).next(1, 5, draw, 0)))) {
    counts[text] = (counts[text] ?? 0) + 1;
  }
  expect(counts).toEqual(expected);
});

test('a client stops updating after `updates`, and altogether after `limit`', () => {
  const workload = workloadOf({ kind: 'register', ...mix }, { updates: 2, limit: 3 });
  const types = range(1, 4).map((sequence) => workload.next(0, sequence, () => 0, 0)?.type);
  expect(types).toEqual(['put', 'put', 'get', undefined]);
});

test('from the time of the final reads on, a client only reads, at its own pace', () => {
  const finalReads = { fromUs: 500, spreadUs: 41 };
  const workload = workloadOf({ kind: 'register', ...mix }, { finalReads });
  const at = (nowUs: number) => [
    workload.next(0, 3, () => 0, nowUs)?.type,
    workload.pauseUs(0, 3, () => 0, nowUs),
  ];
  expect([at(499), at(500)]).toEqual([
    ['put', 0],
    ['get', 3],
  ]);
});

test.each<[Command, unknown, unknown]>([
  [{ type: 'get', key: 'k1' }, 4, 4],
  [{ type: 'put', key: 'k1', value: 5 }, null, 5],
  [{ type: 'delete', key: 'k1' }, 4, null],
  [{ type: 'cas', key: 'k1', from: 1, to: 6 }, { swapped: true }, 6],
  [{ type: 'cas', key: 'k1', from: 1, to: 6 }, { swapped: false, saw: 7 }, 7],
  [{ type: 'get', key: 'k2' }, 4, null],
])('after %j with %j, only that client expects %j in a swap', (command, value, expected) => {
  const workload = workloadOf({ kind: 'register', ...mix, casPercent: 100 });
  workload.ended?.(1, command, { type: 'ok', value: value as null });
  workload.ended?.(1, { type: 'put', key: 'k1', value: 9 }, { type: 'info', error: 'timeout' });
  expect([0, 1].map((client) => workload.next(client, 2, () => 0, 0)?.['from'])).toEqual([
    null,
    expected,
  ]);
});

test('a pause of a closed loop takes every microsecond of its range', () => {
  const arrivals = createArrivals({ kind: 'closed', pauseMinMs: 0.002, pauseMaxMs: 0.004 }, 1);
  expect(everyOutcome((draw) => arrivals.pauseUs(0, 0, draw, 50))).toEqual([2, 3, 4]);
});

test.each([
  [false, [333_333, 1_333_333, 2_333_333]],
  [true, [0, 333_333, 666_666]],
])('at a fixed rate (shared: %s), the second of three clients is due at %j µs', (isShared, due) => {
  let arrivals = createArrivals({ kind: 'fixed-rate', perSecond: 3, isShared }, 3);
  const nowUs = 400_000;
  for (const [done, dueUs] of due.entries()) {
    expect(arrivals.pauseUs(1, done, () => 0, nowUs)).toBe(Math.max(0, dueUs - nowUs));
    arrivals = arrivals.fork();
    expect(arrivals.arrivalUs?.(1, done)).toBe(dueUs);
  }
});
