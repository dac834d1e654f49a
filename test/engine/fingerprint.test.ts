/** An exhaustive search skips a state whose fingerprint it knows, so every difference must show. */
import { expect, test } from 'vitest';
import { fingerprint } from '../../sim/engine/fingerprint.ts';
import { EventKind, timed } from '../../sim/engine/index.ts';
import type { Fault } from '../../sim/faults/index.ts';
import { data, type Puppets } from '../models/puppets.ts';
import { CLIENT, oneClient, place, stage, type Placed } from './stage.ts';

/** Makes one of two variants of a state. */
type Change = (puppets: Puppets, variant: 1 | 2) => unknown;
type Order = 'timed' | 'untimed';

const nodes = ['n1'];
const stream = { key: 's', up: true };

function faults(one: Fault, other: Fault = { kind: 'heal', what: 'all' }): Change {
  return (puppets, n) => puppets.inject(n === 1 ? one : other);
}

function bothOrders(...events: Placed[]): Change {
  return ({ world }, n) => (n === 1 ? events : events.toReversed()).map((one) => place(world, one));
}

function held(id: number) {
  return { from: 0, to: 1, payload: data(id, stream), cause: -1, sentAt: 0 };
}

/** Stands in for any part of a world that hashes itself. */
function hashed(hash: number): never {
  return { hash: () => hash, fork: () => hashed(hash) } as never;
}

const always: Record<string, Change> = {
  state: (puppets, n) => puppets.act(0, (_, state) => (state.a = n)),
  pause: faults({ kind: 'pause', nodes }),
  power: faults({ kind: 'crash', nodes }, { kind: 'kill', nodes }),
  clock: faults({ kind: 'clock-step', nodes, byUs: 5 }),
  drift: faults({ kind: 'clock-drift', nodes, ppm: 5 }),
  partition: faults({ kind: 'isolate', nodes }, { kind: 'isolate', nodes: ['n2'] }),
  address: faults({ kind: 'new-address', nodes }),
  'disk fault': faults({ kind: 'disk', nodes, problem: 'torn-write' }),
  failpoint: ({ world }, left) => (world.own(0).disk.failpoints = [{ point: { left } } as never]),
  version: ({ world }, n) => (world.own(0).version = n - 1),
  'durable state': ({ world }, a) => (world.own(0).disk.durable = { a }),
  'state on a lying disk': ({ world }, a) => (world.own(0).disk.believed = { a }),
  'unsynced write': ({ world }, a) =>
    world.own(0).disk.write({ token: 1, fields: { a }, barrier: true, outbox: null }),
  'message that waits for the disk': (puppets, n) =>
    puppets.act(0, (effects) => [effects.persist(), effects.send('n2', data(n))]),
  twin: ({ world }, a) =>
    (world.own(0).twin = { state: { a }, disk: world.own(0).disk, timers: [] }),
  timer: (puppets, n) => puppets.act(0, (effects) => effects.setTimer('alarm', 1, 1, `${n}`)),
  'state of a client': ({ world }, n) => (world.ownClient(0).state = n),
  'sequence of a client': ({ world }, n) => (world.ownClient(0).sequence = n),
  workload: ({ world }, n) => (world.clientsConfig = { ...oneClient(), workload: hashed(n) }),
  history: ({ world }, n) => (world.clientsConfig = { ...oneClient(), history: hashed(n) }),
  director: ({ world }, n) => (world.director = hashed(n)),
  adversary: ({ world }, n) => (world.adversary = hashed(n)),
  monitor: ({ world }, n) => Object.assign(world, { watchers: [{ id: 'a', monitor: hashed(n) }] }),
  message: ({ world }, n) => place(world, { payload: data(n) }),
  receiver: ({ world }, actor) => place(world, { actor }),
  sender: ({ world }, from) => place(world, { from }),
  'time of a fault': ({ world }, n) =>
    world.scheduleFault(world.now + n, { kind: 'heal', what: 'all' }),
  'order of a stream': bothOrders({ payload: data(1, stream) }, { payload: data(2, stream) }),
  'order of held parts': ({ world }, n) => (world.heldParts = [held(n), held(3 - n)]),
};

const onlyTimed: Record<string, Change> = {
  arrival: ({ world }, n) => place(world, { at: world.now + n }),
  deadline: (puppets, n) => puppets.act(0, (effects) => effects.setTimer('alarm', n, n)),
  'deadline of a client': ({ world }, n) => {
    const { timers } = world.ownClient(0);
    world.schedule.arm(EventKind.clientTimer, timers, CLIENT, 'retry', '', world.now + n, -1);
  },
};

const never: Record<string, Change> = {
  'order of datagrams': bothOrders({ payload: data(1) }, { payload: data(2) }),
  'order between streams': bothOrders(
    { payload: data(1, stream) },
    { payload: data(2, { key: 't', up: true }) },
    { payload: data(3, { key: 's', up: false }) },
    { payload: data(4, stream), from: 2 },
  ),
  'cancelled timer': (puppets, n) =>
    puppets.act(0, (effects) => {
      effects.setTimer('alarm', n, n, `${n}`);
      effects.cancelTimer('alarm', `${n}`);
    }),
};

function lanesAfter(change: Change, variant: 1 | 2, order: Order, us = 2e6): readonly number[] {
  const puppets = stage({ clients: oneClient(), disk: { syncUs: 500 } });
  puppets.wait(us);
  // Fills the caches that the change has to clear.
  fingerprint(puppets.world);
  change(puppets, variant);
  return fingerprint(puppets.world.fork({ ...timed, order }));
}

test.each(Object.entries({ ...always, ...onlyTimed, ...never }))('%s', (name, change) => {
  for (const order of ['timed', 'untimed'] as const) {
    const first = lanesAfter(change, 1, order);
    const second = lanesAfter(change, 2, order);
    const matters = name in always || (name in onlyTimed && order === 'timed');
    expect(new Set([...first, ...second]).size, order).toBe(matters ? 4 : 2);
    expect(lanesAfter(change, 1, order, 3e6), 'the same state a second later').toEqual(first);
  }
});
