/** `destroy` and `stall` at the nodes of a protocol. */
import { expect, test } from 'vitest';
import { excuseIn } from '../../sim/faults/owed.ts';
import { search } from '../../sim/pipeline/index.ts';
import { subject } from '../../sim/load/run/index.ts';
import { echoWorld, inject, runUntil } from '../helpers/worlds/echo.ts';

test('no restart brings a destroyed node back, and a minority excuses nothing', () => {
  const run = echoWorld({ seed: 'destroy' });
  inject(run, { kind: 'destroy', nodes: ['n1', 'n2'] });
  inject(run, { kind: 'restart', nodes: ['n1'] });
  expect([run.world.nodes[0]?.status, excuseIn(run.world) !== null]).toEqual(['down', false]);
  inject(run, { kind: 'destroy', nodes: ['n3'] });
  expect(excuseIn(run.world) !== null).toBe(true);
});

test('a stall holds one link in one direction, and loses nothing', () => {
  const { world } = echoWorld({ seed: 'stall' });
  runUntil(world, 200);
  world.perform(world.scheduleFault(world.now, { kind: 'stall', nodes: ['n1'], forUs: 900_000 }));
  runUntil(world, 1000);
  const held = world.network.held.map(({ from, to }) => `${from} ${to}`);
  expect([held.length > 1, new Set(held).size, world.counters.dropped]).toEqual([true, 1, 0]);
});

test('Raft survives both', async () => {
  const raft = subject({
    protocol: 'raft',
    cluster_config: { nodes: 3 },
    duration: '4s',
    allowed_faults: ['destroy', 'stall'],
  });
  const { found, tally } = await search({ subject: raft, seed: '1' }, { runs: 20 });
  expect(found).toBe(null);
  expect([tally['fault destroy'], tally['fault stall']]).not.toContain(undefined);
});
