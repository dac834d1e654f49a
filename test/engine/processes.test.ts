/** Nodes as processes: SIGKILL, SIGTERM, exit and upgrade. */
import { expect, test } from 'vitest';
import { Choices, EventKind, run, World } from '../../sim/engine/index.ts';
import type { AnyProtocol, FaultAction } from '../../sim/engine/index.ts';
import type { Fault } from '../../sim/faults/index.ts';
import { defaultScope, RandomWalk, ScopedBounds } from '../../sim/search/index.ts';
import { lockd, lockdState, lockdWorld } from '../helpers/lockd.ts';
import { slow } from '../helpers/slow.ts';

function worldOf(changes: Partial<AnyProtocol>): World {
  const { config, draws } = lockdWorld({ idle: true });
  return new World({ ...config, protocol: { ...lockd, ...changes } }, draws.strategy);
}

function inject(world: World, fault: Fault): void {
  world.perform(world.scheduleFault(world.now, fault));
}

function until(world: World, ms: number): void {
  run(world, { untilUs: ms * 1000, maxEvents: 100_000 });
}

const stop = (world: World) => inject(world, { kind: 'stop', nodes: ['n1'], graceUs: 50_000 });
const statusOf = (world: World) => world.nodes[0]?.status;

test('a process without a SIGTERM handler ends immediately', () => {
  const world = worldOf({});
  stop(world);
  expect(statusOf(world)).toBe('down');
  expect(world.schedule.size).toBe(0);
});

test('a process that gets SIGTERM is killed after its grace period', () => {
  const world = worldOf({ onStop() {} });
  stop(world);
  until(world, 49);
  expect(statusOf(world)).toBe('up');
  until(world, 51);
  expect(statusOf(world)).toBe('down');
});

test('a process may exit within the grace period, and its successor is not killed', () => {
  const world = worldOf({ onStop: (_state, effects) => effects.exit?.() });
  stop(world);
  expect(statusOf(world)).toBe('down');
  inject(world, { kind: 'restart', nodes: ['n1'] });
  until(world, 500);
  expect(statusOf(world)).toBe('up');
});

test('a search has the right choices after a process exits during an event', () => {
  const protocol: Partial<AnyProtocol> = {
    onMessage: { ...lockd.onMessage, Note: (_state, _from, _message, effects) => effects.exit?.() },
  };
  const world = worldOf(protocol).fork(new RandomWalk(1));
  const note = { type: 'Note', number: 1, stream: { key: 'k', up: true } };
  world.transmit(EventKind.message, 1, 0, note);
  world.transmit(EventKind.message, 1, 0, { type: 'Forget', key: 'k' });
  const choices = new Choices(new ScopedBounds({ ...defaultScope, crashes: 0, drops: 0 }));
  const seen: string[] = [];
  world.observer = {
    afterEvent: (_view, { event }) => {
      const { kind, type } = event.payload as { kind?: string; type?: string };
      seen.push(kind ?? type ?? '');
    },
  };
  run(world, { untilUs: Infinity, maxEvents: 10 }, choices);
  expect(seen.slice(seen.indexOf('Note') + 1)).toContain('restart');
});

test('an upgrade starts the next version, if there is one', () => {
  const versions: (number | undefined)[] = [];
  const world = worldOf({
    versions: 3,
    start(durable, options, effects) {
      if (effects.self === 'n1') versions.push(effects.version);
      return lockd.start(durable, options, effects);
    },
  });
  for (let i = 0; i < 3; i++) inject(world, { kind: 'upgrade', nodes: ['n1'] });
  inject(world, { kind: 'crash', nodes: ['n1'] });
  inject(world, { kind: 'restart', nodes: ['n1'] });
  expect(versions).toEqual([0, 1, 2, 2]);
});

slow('a search injects kills, broken connections and upgrades only for processes', () => {
  const kindsIn = (protocol: AnyProtocol): Set<string> => {
    const kinds = new Set<string>();
    for (let seed = 0; seed < 40; seed++) {
      const { config } = lockdWorld();
      const world = new World({ ...config, protocol, invariants: [] }, new RandomWalk(seed));
      world.observer = {
        afterEvent: (_view, { event }) => {
          if (event.kind === EventKind.fault) kinds.add((event.payload as FaultAction).kind);
        },
      };
      run(
        world,
        { untilUs: Infinity, maxEvents: 200 },
        new Choices(new ScopedBounds(defaultScope)),
      );
    }
    return kinds;
  };
  const own = ['kill', 'break', 'upgrade'];
  expect([...kindsIn({ ...lockd, versions: 2 })]).toEqual(expect.arrayContaining(own));
  const plain = Object.fromEntries(
    Object.entries(lockd).filter(([field]) => field !== 'onKill' && field !== 'streams'),
  ) as unknown as AnyProtocol;
  expect([...kindsIn(plain)].filter((kind) => own.includes(kind))).toEqual([]);
});

test('a killed process resets its connections once more when it ends itself', () => {
  const world = lockdWorld({ nodes: 2 });
  until(world, 500);
  const [key] = Object.keys(lockdState(world, 1).open) as [string];
  inject(world, { kind: 'stop', nodes: ['n1'], graceUs: 0 });
  until(world, 520);
  expect(lockdState(world, 1).resets).toContain(key);
});
