/** A failure that needs a number of slots loses the elections that happened to fill them. */
import { assert, expect } from 'vitest';
import type { MultiPaxosState } from '../../protocols/multi-paxos/state.ts';
import { run, timed, World, type Invariant, type Monitor } from '../../sim/engine/index.ts';
import { subject } from '../../sim/load/run/index.ts';
import { StepNotes } from '../../sim/search/index.ts';
import { shrink, worldsOf } from '../../sim/shrink/steps/index.ts';
import { slow } from '../helpers/slow.ts';
import { requestFor } from './runs.ts';

const SLOTS = 12;

const monitor: Monitor = {
  afterEvent({ nodes }, node) {
    const state = nodes[node]?.state as MultiPaxosState | null;
    return state?.snapshot ? { message: 'a node has a snapshot', facts: [] } : null;
  },
  fork: () => monitor,
};
const invariant: Invariant = { id: 'test/snapshot', title: '', source: '', create: () => monitor };

slow('one leader fills the slots before a snapshot', () => {
  const prepared = subject({
    protocol: 'multi-paxos',
    cluster_config: { nodes: 3 },
    options: { snapshot_threshold: SLOTS },
    disk: { sync_ms: 0 },
  }).prepare('1');
  const config = { ...prepared.world, invariants: [invariant] };
  const world = new World(config, timed);
  const notes = new StepNotes();
  notes.watch(world);
  // Each leader gets two requests, and then crashes.
  for (let term = 1; term <= SLOTS; term++) {
    const at = 700_000 * term;
    for (const value of [1, 2]) {
      const command = { type: 'put', key: `k${term}`, value };
      world.scheduleFault(at, { kind: 'request', node: '{leader}', command });
    }
    world.scheduleFault(at + 60_000, { kind: 'crash', nodes: ['{leader}'], forUs: 300_000 });
  }
  const { violation } = run(world, { untilUs: 10_000_000, maxEvents: 5000 });
  assert(violation);
  const request = requestFor(config, { steps: notes.steps, violation });
  const shrunk = shrink({ ...request, makeWorld: worldsOf(config, true), budget: 200_000 });
  assert(shrunk);
  expect(shrunk.passes.map(({ name }) => name)).toContain('phases');
  // An election takes three events, and a slot four.
  expect(shrunk.steps.length).toBeLessThanOrEqual(3 + 4 * SLOTS);
});
