/** The register under random faults: it is linearizable, and every mutant is caught. */
import * as fc from 'fast-check';
import { describe, expect } from 'vitest';
import { registerMutants } from '../../protocols/quorum-register/mutants.ts';
import { fingerprintText, run, type World } from '../../sim/engine/index.ts';
import { Plan, type Fault, type PlannedFault } from '../../sim/faults/index.ts';
import { amount } from '../helpers/amount.ts';
import { registerWorld, type RegisterWorld } from '../helpers/worlds/register.ts';
import { survivable } from '../helpers/survivable-faults.ts';
import { slow } from '../helpers/slow.ts';

const SEED = 20260118;
/** In microseconds: faults occur until FAULTY, and the network is healthy until END. */
const FAULTY = 4_000_000;
const END = 5_000_000;
const limits = { untilUs: END, maxEvents: 100_000 };

/** There is no leader for a fault to target. */
const leaderless = survivable.filter((fault) => !JSON.stringify(fault).includes('{leader}'));

const planned = fc
  .record({
    fault: fc.constantFrom(...leaderless),
    perSecondPpm: fc.integer({ min: 100_000, max: 900_000 }),
    leastUs: fc.integer({ min: 50_000, max: 500_000 }),
    span: fc.integer({ min: 0, max: 1_000_000 }),
  })
  .map(({ span, ...rest }): PlannedFault => ({ ...rest, mostUs: rest.leastUs + span }));

const cases = fc.record({
  seed: fc.integer({ min: 0, max: 0xffff }).map((seed) => `register-${seed}`),
  nodes: fc.constantFrom(1, 2, 3, 4, 5),
  faults: fc.uniqueArray(planned, {
    minLength: 1,
    maxLength: 6,
    size: 'max',
    selector: ({ fault }) => JSON.stringify(fault),
  }),
});

type Case = typeof cases extends fc.Arbitrary<infer Value> ? Value : never;

function worldOf({ seed, nodes, faults }: Case, extra: Partial<RegisterWorld> = {}): World {
  return registerWorld({
    seed,
    nodes,
    clients: 4,
    network: { latencyUs: 5_000 },
    director: new Plan({ faults, healAtUs: FAULTY }),
    ...extra,
  });
}

describe('the register with its defaults', () => {
  slow('gives linearizable histories under every survivable fault', () => {
    let answers = 0;
    fc.assert(
      fc.property(cases, (value) => {
        const world = worldOf(value);
        expect(run(world, limits).violation).toBeNull();
        expect(world.unjudged).toEqual([]);
        answers += world.clients.reduce((sum, { sequence }) => sum + sequence, 0);
      }),
      { seed: SEED, numRuns: amount(25, 100) },
    );
    expect(answers).toBeGreaterThan(5_000);
  });

  slow('is deterministic, and a fork behaves like its parent', () => {
    fc.assert(
      fc.property(cases, fc.integer({ min: 1, max: 2000 }), (value, forkAt) => {
        const whole = worldOf(value);
        run(whole, limits);
        const parent = worldOf(value);
        run(parent, { untilUs: END, maxEvents: forkAt });
        const fork = parent.fork();
        const rest = { untilUs: END, maxEvents: limits.maxEvents - parent.counters.events };
        run(fork, rest);
        run(parent, rest);
        expect(fingerprintText(parent)).toBe(fingerprintText(whole));
        expect(fingerprintText(fork)).toBe(fingerprintText(whole));
      }),
      { seed: SEED, numRuns: amount(4, 15) },
    );
  });
});

/** These faults leave a write half done for a while, and lose unsynced data. */
const rough: readonly Fault[] = [
  { kind: 'reorder', ppm: 300_000, byUs: 500_000 },
  { kind: 'crash', nodes: ['{any}'], limit: 1 },
  { kind: 'disk', nodes: ['{any}'], problem: 'slow', byUs: 80_000 },
];

/** Seeds hunt-1 to hunt-30. Stops at the first violation. */
const MAX_SEEDS = 30;

function findViolated(mutants: readonly string[], seed: number): string | null {
  const faults = rough.map((fault): PlannedFault => ({
    fault,
    perSecondPpm: 900_000,
    leastUs: 300_000,
    mostUs: 900_000,
  }));
  const world = worldOf({ seed: `hunt-${seed}`, nodes: 5, faults }, { mutants, clients: 8 });
  return run(world, limits).violation?.invariant ?? null;
}

/** The others show only once the faults have ended: see anti-entropy.test.ts, promises.test.ts. */
const unsafe = registerMutants.filter(
  ({ needs, violates }) =>
    !needs.includes('anti-entropy') && !violates.includes('quorum-register/progress'),
);

describe(`within ${MAX_SEEDS} seeds`, () => {
  slow.each(unsafe.map((mutant) => [mutant.id, mutant] as const))(
    '%s is caught by an invariant that it declares',
    (id, { violates }) => {
      let found: string | null = null;
      for (let seed = 1; seed <= MAX_SEEDS && found === null; seed++)
        found = findViolated([id], seed);
      expect(violates).toContain(found);
    },
  );

  slow('the correct register violates nothing', () => {
    for (let seed = 1; seed <= amount(6, MAX_SEEDS); seed++)
      expect(findViolated([], seed), `hunt-${seed}`).toBeNull();
  });
});
