/** The fields that operations need, and the anomalies that each invariant of isolation forbids. */
import { expect, test } from 'vitest';
import { historyInvariants } from '../../invariants/history/monitor.ts';
import type { World } from '../../sim/engine/index.ts';
import { wrongOperation } from '../../sim/history/formats/own-schema.ts';
import { agree } from '../../sim/history/formats/transactions.ts';
import { Recorder, type MicroOperation } from '../../sim/history/index.ts';
import { echoWorld } from '../helpers/worlds/echo.ts';
import { timedHistory, txn, type TimedStep } from './steps.ts';

const swap = { from: 1, to: 2 };
const transfer = { from: 'a', to: 'b', amount: 1 };

test.each<[string, string, object]>([
  ['register', 'write', { value: 1 }],
  ['cas-register', 'cas', swap],
  ['map', 'cas', swap],
  ['append-string', 'get', { key: 'x' }],
  ['append-string', 'put', { key: 'x', value: 'a' }],
  ['append-string', 'append', { key: 'x', value: 'a' }],
  ['counter', 'add', { by: 0 }],
  ['set', 'add', { value: 1 }],
  ['set', 'remove', { value: 1 }],
  ['set', 'contains', { value: 1 }],
  ['queue', 'enqueue', { value: 1 }],
  ['unordered-queue', 'enqueue', { value: 1 }],
  ['bank', 'transfer', { ...transfer, opening: 5 }],
  ['bank', 'balances', { accounts: ['a'], opening: 5 }],
  ['accounts', 'transfer', transfer],
  ['list-append', 'txn', { ops: [['append', 'x', 1]] }],
  ['rw-register', 'txn', { ops: [['w', 'x', 1]] }],
])('of a %s, %s needs each field of %j', (model, type, fields) => {
  const problemWith = (change: object) => {
    const input = { type, ...fields, ...change };
    const call = { client: 'c1', input, invokedAt: 1, completedAt: null };
    return wrongOperation(model, { ...call, outcome: 'info' });
  };
  expect(problemWith({})).toBeNull();
  for (const name of Object.keys(fields)) {
    expect(problemWith({ [name]: undefined })).toContain(`input.${name}: expected`);
  }
});

test.each<[unknown[], unknown[], boolean]>([
  [['r', 'x', null], ['r', 'x', 1], true],
  [['r', 'x', []], ['r', 'x', [1]], true],
  [['r', 'x', 1], ['r', 'x', null], true],
  [['w', 'x', null], ['w', 'x', 1], true],
  [['w', 'x', [1]], ['w', 'x', [1]], true],
  [['w', 'x', 0], ['w', 'x', 1], false],
  [['w', 'x', 1], ['w', 'x', null], false],
  [['r', 'x', null], ['r', 'y', null], false],
  [['r', 'x', null], ['w', 'x', null], false],
])('the step %j may be reported as %j: %s', (asked, reported, isSame) => {
  const ops = (step: unknown[]) => [step] as unknown as MicroOperation[];
  expect(agree(ops(asked), ops(reported))).toBe(isSame);
});

const append = (key: string, element: number) => ['append', key, element];
const listed = (key: string, ...list: number[]) => ['r', key, list];

/** From the weakest to the strongest, as far as these anomalies go. */
const levels = ['read-uncommitted', 'read-committed', 'strong-snapshot-isolation', 'serializable'];

test.each<[string, number, TimedStep[]]>([
  [
    'a dirty write',
    0,
    [
      txn(1, 9, [append('x', 1), append('y', 1)]),
      txn(2, 8, [append('x', 2), append('y', 2)]),
      txn(10, 11, [listed('x', 1, 2), listed('y', 2, 1)]),
    ],
  ],
  ['an aborted read', 1, [txn(1, 2, [append('x', 1)], 'fail'), txn(3, 4, [listed('x', 1)])]],
  [
    'read skew',
    2,
    [txn(1, 9, [append('x', 1), append('y', 1)]), txn(2, 8, [listed('x'), listed('y', 1)])],
  ],
  [
    'write skew',
    3,
    [txn(1, 9, [listed('x'), append('y', 1)]), txn(2, 8, [listed('y'), append('x', 1)])],
  ],
])('%s is allowed by the %i weakest invariants of isolation', (_, allowing, steps) => {
  const history: unknown = Object.assign(Object.create(Recorder.prototype), {
    history: () => timedHistory(steps),
  });
  const clientsConfig = { value: { history, workload: { kind: 'list-append' } } };
  const world = Object.create(echoWorld().world, { clientsConfig }) as World;
  const holding = levels.filter((level) => {
    const invariant = historyInvariants.find(({ id }) => id === `history/${level}`);
    return invariant?.create(world).atStop?.(world) === null;
  });
  expect(holding).toEqual(levels.slice(0, allowing));
});
