/** With anti-entropy, replicas converge regardless of what they missed. Seeds start at 1. */
import { expect, test } from 'vitest';
import { liveness } from '../../protocols/quorum-register/invariants/liveness.ts';
import { registerInvariants } from '../../protocols/quorum-register/invariants/index.ts';
import { run, type World } from '../../sim/engine/index.ts';
import { Plan, type Fault } from '../../sim/faults/index.ts';
import { entryWorld, type EntryWorld } from '../helpers/worlds/entry.ts';
import { defaultMap } from '../helpers/workloads.ts';

const SEEDS = 8;
/** The maximum number of seeds to try for a violation. */
const MAX_SEEDS = 40;
const rough: readonly Fault[] = [
  { kind: 'random-partition' },
  { kind: 'crash', nodes: ['{any}'] },
  { kind: 'loss', ppm: 300_000 },
];

/** Writers over ten keys for a while, faults until 1 s, then quiet. */
function after(seed: number, wanted: Partial<EntryWorld>): World {
  const faults = rough.map((fault) => ({
    fault,
    perSecondPpm: 900_000,
    leastUs: 200_000,
    mostUs: 600_000,
  }));
  const world = entryWorld({
    protocol: 'quorum-register',
    seed: `anti-entropy-${seed}`,
    clients: 3,
    workload: { operations: defaultMap, limit: 15 },
    invariants: [...registerInvariants, liveness],
    director: new Plan({ faults, healAtUs: 1_000_000 }),
    ...wanted,
  });
  run(world, { untilUs: 6_000_000, maxEvents: 100_000 });
  return world;
}

const compared = { anti_entropy_ms: 50 };

test('with anti-entropy all replicas are equal when all is quiet, under 8 seeds', () => {
  let judged = 0;
  for (let seed = 1; seed <= SEEDS; seed++) {
    const world = after(seed, { options: compared });
    expect(world.violation, `seed ${seed}`).toBeNull();
    if (!world.unjudged.includes(liveness.id)) judged++;
  }
  expect(judged).toBe(SEEDS);
});

test.each([
  ['without it', {}],
  [
    'when hashes cover the keys alone',
    { options: compared, mutants: ['anti-entropy-hashes-keys'] },
  ],
])('%s some replica stays behind', (_, wanted) => {
  let found: string | undefined;
  for (let seed = 1; seed <= MAX_SEEDS && found === undefined; seed++) {
    found = after(seed, wanted).violation?.invariant;
  }
  expect(found).toBe(liveness.id);
});
