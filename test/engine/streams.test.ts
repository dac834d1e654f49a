/** Streams: what one end of a connection sends arrives at the other once and in order. */
import { describe, expect, test } from 'vitest';
import {
  Choices,
  eventLabel,
  EventKind,
  findPending,
  fingerprintText,
  run,
  timed,
  type World,
} from '../../sim/engine/index.ts';
import type { Fault } from '../../sim/faults/index.ts';
import { defaultScope, RandomWalk, ScopedBounds } from '../../sim/search/index.ts';
import { lockdState, lockdWorld, type LockdSetup } from '../helpers/lockd.ts';

const KEY = 'n2:1';

/** n2 sends data to n1 on its connection. */
function note(world: World, number: number, key = KEY): void {
  const message = { type: 'Note', number, stream: { key, up: true } };
  world.transmit(EventKind.message, 1, 0, message);
}

function until(world: World, ms: number): void {
  const { violation } = run(world, { untilUs: ms * 1000, maxEvents: 100_000 });
  expect(violation).toBeNull();
}

function inject(world: World, fault: Fault): void {
  world.perform(world.scheduleFault(world.now, fault));
}

const idle = (setup: LockdSetup = {}) => lockdWorld({ idle: true, ...setup });
const heard = (world: World, key = KEY) => lockdState(world, 0).notes[key];
const upTo = (count: number) => Array.from({ length: count }, (_, i) => i);

/** Sends numbered notes from 0 on, at a fixed interval. */
function talk(world: World, count: number, everyMs: number): void {
  for (const number of upTo(count)) {
    note(world, number);
    until(world, world.now / 1000 + everyMs);
  }
}

/** A message outside any stream. */
const forget = (key: string) => ({ type: 'Forget', key });

describe('parts of a stream', () => {
  test.each([
    ['latencies that overtake one another', { shape: 'heavy-tail' }],
    ['a third of them lost', { lossPpm: 333_333 }],
    ['each of them doubled', { duplicatePpm: 1_000_000 }],
  ] as const)('arrive once and in order, with %s', (_, network) => {
    const world = idle({ network });
    talk(world, 100, 3);
    until(world, 2000);
    expect(heard(world)).toEqual(upTo(100));
  });

  test('may be chosen in any order, and still arrive in the order of sending', () => {
    const world = idle();
    for (const number of upTo(5)) note(world, number);
    note(world, 7, 'n2:2');
    const fourth = findPending(world, 'n1<-n2 Note number=3');
    const label = 'n1<-n2 Note number=3 after Note number=0, Note number=1, Note number=2';
    expect(eventLabel(world, fourth as NonNullable<typeof fourth>)).toBe(label);
    expect(world.perform(fourth as NonNullable<typeof fourth>)).toBeNull();
    expect(heard(world)).toEqual([0, 1, 2, 3]);
    expect(heard(world, 'n2:2')).toBeUndefined();
    until(world, 100);
    expect(heard(world)).toEqual([0, 1, 2, 3, 4]);
    expect(heard(world, 'n2:2')).toEqual([7]);
  });

  test('that are lost come 200 ms later, and what follows them waits', () => {
    const world = idle();
    inject(world, { kind: 'loss', ppm: 999_999 });
    note(world, 0);
    inject(world, { kind: 'heal', what: 'messages' });
    until(world, 50);
    note(world, 1);
    until(world, 199);
    expect(heard(world)).toBeUndefined();
    until(world, 216);
    expect(heard(world)).toEqual([0, 1]);
  });

  test.each<readonly [string, Fault]>([
    ['a partition', { kind: 'partition', sides: [['n1'], ['n2', 'n3']] }],
    ['a cut in one direction', { kind: 'one-way', from: ['n2'], to: ['n1'] }],
    ['the loss of everything', { kind: 'loss', ppm: 1_000_000 }],
  ])('wait for the end of %s', (_, fault) => {
    const world = idle();
    note(world, 0);
    inject(world, fault);
    until(world, 20);
    note(world, 1);
    note(world, 2);
    until(world, 5000);
    expect(heard(world)).toEqual([0]);
    inject(world, { kind: 'heal', what: 'all' });
    note(world, 3);
    until(world, 5030);
    expect(heard(world)).toEqual([0, 1, 2, 3]);
  });

  test('wait until a flapping link is up', () => {
    const world = idle();
    const sides = [['n1'], ['n2']];
    inject(world, { kind: 'flapping', sides, downUs: 300_000, upUs: 100_000 });
    note(world, 0);
    until(world, 299);
    expect(heard(world)).toBeUndefined();
    until(world, 320);
    expect(heard(world)).toEqual([0]);
  });

  test('that a partition holds back are in the fingerprint, and a fork has its own', () => {
    const [one, other] = [idle(), idle()];
    for (const world of [one, other]) inject(world, { kind: 'isolate', nodes: ['n1'] });
    note(one, 0);
    note(other, 1);
    expect(fingerprintText(one)).not.toBe(fingerprintText(other));
    const child = one.fork(timed);
    expect(fingerprintText(child)).toBe(fingerprintText(one));
    inject(child, { kind: 'heal', what: 'all' });
    until(child, 100);
    expect(heard(child)).toEqual([0]);
    expect(one.heldParts).toHaveLength(1);
  });

  test('have an order that the fingerprint knows', () => {
    const [one, other] = [idle(), idle()];
    for (const number of [0, 1]) note(one, number);
    for (const number of [1, 0]) note(other, number);
    const untimed = { ...timed, order: 'untimed' as const };
    expect(fingerprintText(one.fork(untimed))).not.toBe(fingerprintText(other.fork(untimed)));
  });
});

test('a search delays stream parts, but neither drops nor duplicates them', () => {
  const scope = { ...defaultScope, crashes: 0, drops: 50, duplicates: 50 };
  const faults = new Set<string>();
  for (let seed = 0; seed < 60; seed++) {
    const world = idle({ nodes: 2 }).fork(new RandomWalk(seed));
    for (const number of upTo(30)) note(world, number);
    // Ordinary messages are still dropped and duplicated.
    for (const key of ['a', 'b']) world.transmit(EventKind.message, 0, 1, forget(key));
    world.observer = {
      afterEvent: (_, { event: { kind, payload } }) => {
        const { kind: fault, message } = payload as { kind?: string; message?: string };
        if (kind === EventKind.fault && message !== undefined) faults.add(`${fault} ${message}`);
        const notes = heard(world) ?? [];
        expect(notes).toEqual(upTo(notes.length));
      },
    };
    run(world, { untilUs: Infinity, maxEvents: 150 }, new Choices(new ScopedBounds(scope)));
    expect(heard(world)).toEqual(upTo(30));
  }
  const words = [...faults].map((fault) => fault.replace(/#.*/, ''));
  expect(new Set(words)).toEqual(new Set(['lose n2<-n1 Forget', 'repeat n2<-n1 Forget']));
});

describe('a node that is down', () => {
  test('refuses data for a killed process, and the sender gets a reset', () => {
    const world = idle();
    inject(world, { kind: 'kill', nodes: ['n1'] });
    talk(world, 2, 50);
    expect(lockdState(world, 1).resets).toEqual([KEY, KEY]);
    inject(world, { kind: 'restart', nodes: ['n1'] });
    until(world, 200);
    expect(heard(world)).toBeUndefined();
  });

  test('is silent without power, and the next process receives the waiting data', () => {
    const world = idle();
    inject(world, { kind: 'crash', nodes: ['n1'] });
    talk(world, 3, 50);
    expect(lockdState(world, 1).resets).toEqual([]);
    inject(world, { kind: 'restart', nodes: ['n1'] });
    until(world, 200);
    expect(heard(world)).toEqual([0, 1, 2]);
  });

  test('resets its connections when it is killed, once the partition heals', () => {
    const world = lockdWorld({ nodes: 2 });
    until(world, 500);
    const [key] = Object.keys(lockdState(world, 1).open) as [string];
    inject(world, { kind: 'isolate', nodes: ['n1'] });
    inject(world, { kind: 'kill', nodes: ['n1'] });
    until(world, 1000);
    expect(lockdState(world, 1).resets).toEqual([]);
    inject(world, { kind: 'heal', what: 'partitions' });
    until(world, 1020);
    expect(lockdState(world, 1).resets).toContain(key);
  });

  test('loses the parts that a partition held back when it loses power', () => {
    const world = idle();
    inject(world, { kind: 'isolate', nodes: ['n2'] });
    note(world, 0);
    inject(world, { kind: 'crash', nodes: ['n2'] });
    inject(world, { kind: 'heal', what: 'all' });
    until(world, 1000);
    expect(heard(world)).toBeUndefined();
  });
});

describe('a broken connection', () => {
  test('is reset at both ends, and only where it was meant', () => {
    const world = lockdWorld();
    until(world, 500);
    const [second] = Object.keys(lockdState(world, 1).open) as [string];
    const [third] = Object.keys(lockdState(world, 2).open) as [string];
    inject(world, { kind: 'break', nodes: ['n1', 'n2'] });
    until(world, 516);
    expect(lockdState(world, 0).resets).toEqual([second]);
    expect(lockdState(world, 1).resets).toEqual([second]);
    expect(lockdState(world, 2).open).toHaveProperty([third]);
  });

  test('loses the data in flight', () => {
    const world = lockdWorld({ nodes: 2 });
    until(world, 500);
    const [key] = Object.keys(lockdState(world, 1).open) as [string];
    note(world, 1, key);
    inject(world, { kind: 'break', nodes: ['n1'] });
    until(world, 600);
    expect(lockdState(world, 0).resets).toEqual([key]);
    expect(heard(world, key)).toBeUndefined();
  });
});
