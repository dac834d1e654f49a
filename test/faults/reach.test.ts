/** What a fault reaches and what it spares: links, disks, and runs with bounds. */
import { expect, test } from 'vitest';
import { timed, World, type FaultAction } from '../../sim/engine/index.ts';
import { StallRule } from '../../sim/faults/effects/stall.ts';
import { activePartitions, ordinaryFaults, planParts, type Fault } from '../../sim/faults/index.ts';
import { performFault } from '../../sim/faults/kinds/table.ts';
import { echoWorld, inject, runUntil } from '../helpers/worlds/echo.ts';

/** The links include those of a client, and those from an actor to itself. */
test.each<[Fault, string]>([
  [{ kind: 'stall', nodes: ['n1'] }, 'n1>n2 n1>n3 n2>n1 n3>n1'],
  [{ kind: 'stall', nodes: ['n3'] }, 'n1>n3 n2>n3 n3>n1 n3>n2'],
  [{ kind: 'stall', nodes: ['n1', 'n3'] }, 'n1>n3 n3>n1'],
  [{ kind: 'one-way', from: ['n1', 'n2'], to: ['n2', 'n3'] }, 'n1>n2 n1>n3 n2>n3'],
  [{ kind: 'one-way', from: ['n1'], to: ['n1', 'c1'] }, 'n1>c1'],
  [{ kind: 'isolate', nodes: ['n2'] }, 'n1>n2 n2>n1 n2>n3 n3>n2'],
])('%j reaches the links %s', (fault, links) => {
  const run = echoWorld({ nodes: 3, clients: 1 });
  inject(run, fault);
  const stall = run.world.network.inForce.find((rule) => rule instanceof StallRule);
  const reaches = stall?.touches ?? activePartitions(run.world)[0]?.severs;
  const actors = [...run.world.actorIndex];
  const reached = actors.flatMap(([from, i]) =>
    actors.filter(([, j]) => reaches?.(i, j)).map(([to]) => `${from}>${to}`),
  );
  expect(reached.join(' ')).toBe(links);
});

const request = { kind: 'request', node: 'n1', command: { type: 'increment' } };
const duplicate = { kind: 'duplicate', ppm: 5 };

test.each<[Record<string, number>, FaultAction, boolean[]]>([
  [{ requests: 0 }, request, [true, true]],
  [{ requests: 1 }, request, [false, true]],
  [{ repeats: 0 }, request, [false, false]],
  [{ repeats: 9 }, duplicate, [true]],
  [{ requests: 0 }, duplicate, [false]],
])('under the bounds %j, repeats of %j are skipped: %j', (bounds, fault, skipped) => {
  const world = new World({ ...echoWorld().world.config, bounds }, timed, null);
  expect(skipped.map(() => 'skipped' in performFault(world, fault))).toEqual(skipped);
});

test.each<[object, object, object]>([
  [{ effect: 'kill', withinUs: 500 }, { untilUs: 7500 }, { kind: 'kill' }],
  [{ effect: 'crash', forUs: 9 }, { untilUs: Infinity }, { kind: 'crash', forUs: 9 }],
  [{ effect: 'stall', forUs: 2000 }, { point: { stallMs: 2 } }, { kind: 'failpoint' }],
])('a failpoint with %j at 7 ms is armed at the named nodes only', (more, armed, strike) => {
  const run = echoWorld({ nodes: 3 });
  runUntil(run.world, 7);
  const point = { before: 'write', file: '/data/*' };
  for (const nth of [1, 2]) {
    inject(run, {
      kind: 'failpoint',
      effect: 'crash',
      nodes: ['n1', 'n3'],
      ...point,
      nth,
      ...more,
    } as Fault);
  }
  const [first, second, third] = run.world.nodes.map(({ disk }) => disk.failpoints);
  expect(second).toEqual([]);
  expect(first).toMatchObject([1, 2].map((left) => ({ point: { ...point, left } })));
  expect(third?.[1]).toMatchObject({ ...armed, strike: { ...strike, nodes: ['n3'] } });
});

test('the ordinary faults reach nodes, clocks, messages and disks', () => {
  const kinds = ordinaryFaults(5, planParts, 1).map(({ fault }) => fault.kind);
  expect(kinds).toEqual(expect.arrayContaining(['crash', 'pause', 'clock-step', 'loss', 'disk']));
});
