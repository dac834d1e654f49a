/** Chain replication under random faults: the protocol is correct, and every mutant is caught. */
import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { chainMutants } from '../../protocols/chain-replication/mutants.ts';
import { fingerprintText, run } from '../../sim/engine/index.ts';
import type { Fault } from '../../sim/faults/index.ts';
import { amount } from '../helpers/amount.ts';
import { casesOf, findViolated, limits, worldOf } from '../helpers/random-faults.ts';
import { survivable } from '../helpers/survivable-faults.ts';
import { slow } from '../helpers/slow.ts';

const SEED = 20261128;
const protocol = 'chain-replication';
const cases = casesOf('chain', survivable, [1, 2, 3, 4, 5]);

slow('loses nothing and is linearizable under every survivable fault', () => {
  let answers = 0;
  fc.assert(
    fc.property(cases, (value) => {
      const world = worldOf(value, { protocol });
      expect(run(world, limits).violation).toBeNull();
      answers += world.clients.reduce((sum, { sequence }) => sum + sequence, 0);
    }),
    { seed: SEED, numRuns: amount(15, 60) },
  );
  expect(answers).toBeGreaterThan(1_000);
});

test('a run is deterministic, and a fork behaves like its parent', () => {
  fc.assert(
    fc.property(cases, fc.integer({ min: 1, max: 2000 }), (value, forkAt) => {
      const whole = worldOf(value, { protocol });
      run(whole, limits);
      const parent = worldOf(value, { protocol });
      run(parent, { ...limits, maxEvents: forkAt });
      const fork = parent.fork();
      const rest = { ...limits, maxEvents: limits.maxEvents - parent.counters.events };
      run(fork, rest);
      run(parent, rest);
      expect(fingerprintText(parent)).toBe(fingerprintText(whole));
      expect(fingerprintText(fork)).toBe(fingerprintText(whole));
    }),
    { seed: SEED, numRuns: amount(3, 10) },
  );
});

/** The head is partitioned or paused while the others continue, and unsynced writes are lost. */
const rough: readonly Fault[] = [
  { kind: 'isolate', nodes: ['{leader}'] },
  { kind: 'pause', nodes: ['{leader}'], limit: 1 },
  { kind: 'crash', nodes: ['{any}'], limit: 1 },
  { kind: 'reorder', ppm: 300_000, byUs: 400_000 },
  { kind: 'disk', nodes: ['{any}'], problem: 'slow', byUs: 80_000 },
];

const SEEDS = 30;

/** These need a restart, a removed tail or load: see traces/, promises.test.ts and test/common. */
const rare = [
  'chain-forward-before-fsync',
  'chain-read-unconfirmed',
  'chain-join-awaits-quiet',
  'chain-resends-multiply',
];
const hunted = chainMutants.filter(({ id }) => !rare.includes(id));

describe(`within ${SEEDS} seeds`, () => {
  test.each(hunted.map((mutant) => [mutant.id, mutant] as const))(
    '%s is caught by an invariant that it declares',
    (id, { violates, minNodes }) => {
      const found = findViolated(rough, SEEDS, {
        protocol,
        mutants: [id],
        nodes: Math.max(4, minNodes),
      });
      expect(violates).toContain(found);
    },
  );

  test.each([4, 5])('the correct protocol violates nothing with %i nodes', (nodes) => {
    expect(findViolated(rough, amount(6, SEEDS), { protocol, nodes })).toBeNull();
  });
});
