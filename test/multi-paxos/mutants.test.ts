/** The Multi-Paxos mutants that need timed runs: liveness and leases. */
import { readFileSync } from 'node:fs';
import { assert, describe, expect, test } from 'vitest';
import { historyInvariants } from '../../invariants/history/monitor.ts';
import { multiPaxosInvariants } from '../../protocols/multi-paxos/invariants/index.ts';
import { multiPaxosMutants } from '../../protocols/multi-paxos/mutants/index.ts';
import { isEventual, run } from '../../sim/engine/index.ts';
import { Plan, type Fault, type PlannedFault } from '../../sim/faults/index.ts';
import { Recorder } from '../../sim/history/recorder.ts';
import { searchOf } from '../../sim/pipeline/index.ts';
import { explore } from '../../sim/search/index.ts';
import { errors, subjectWith } from '../helpers/mutant-trial.ts';
import { paxosWorld } from '../helpers/worlds/paxos.ts';
import { slow } from '../helpers/slow.ts';

/** Seeds hunt-1 to hunt-10. Stops at the first violation. */
const MAX_SEEDS = 10;
/** In microseconds: faults occur until FAULTY, and the network is healthy until END. */
const FAULTY = 3_000_000;
const END = 9_000_000;

const rough: readonly Fault[] = [
  { kind: 'isolate', nodes: ['{leader}'] },
  { kind: 'loss', ppm: 300_000 },
  { kind: 'crash', nodes: ['{leader}'], limit: 1 },
  { kind: 'clock-drift', nodes: ['{leader}'], ppm: -190_000 },
];

const linearizable = historyInvariants.filter(({ id }) => id === 'history/linearizable');

function findViolated(
  mutants: readonly string[],
  number: number,
  extra: object = {},
): string | null {
  const faults = rough.map((fault): PlannedFault => ({
    fault,
    perSecondPpm: 700_000,
    leastUs: 200_000,
    mostUs: 700_000,
  }));
  const world = paxosWorld({
    seed: `hunt-${number}`,
    nodes: 5,
    clients: 8,
    mutants,
    options: { window: 4, ...extra },
    network: { latencyUs: 3_000 },
    history: new Recorder(),
    director: new Plan({ faults, healAtUs: FAULTY }),
    invariants: [...multiPaxosInvariants, ...linearizable],
  });
  return run(world, { untilUs: END, maxEvents: 60_000 }).violation?.invariant ?? null;
}

/** Mutants that random faults rarely trigger. A scenario triggers each of them. */
const led: Readonly<Record<string, string>> = {
  'paxos-nack-missing': 'rejections-missing',
  'paxos-gap-not-filled': 'log-holes-left',
  'paxos-master-lease-skew': 'master-lease-skew',
};

const timed = multiPaxosMutants.filter(
  ({ violates: [first = ''] }) => isEventual({ id: first }) || first.startsWith('history/'),
);
// corrections.test.ts runs the scripts.
const unscripted = timed.filter(({ id, script }) => !Object.hasOwn(led, id) && !script);
/** Random faults trigger it in about one run of eighty. */
const RARE = 'paxos-lease-before-recovery';
const hunted = unscripted.filter(({ id }) => id !== RARE);

slow(`the default search finds ${RARE} (seed 1)`, () => {
  const [subject] = errors.filter(({ id }) => id === RARE).map(subjectWith);
  assert(subject);
  const { found } = explore(searchOf(subject, { seed: '1' }), { runs: 2048 });
  expect(found?.violation.invariant).toBe('history/linearizable');
});

test.each(Object.entries(led))('%s is what the scenario paxos/%s is about', (id, scenario) => {
  const file = new URL(`../../scenarios/paxos/${scenario}.yaml`, import.meta.url);
  const text = readFileSync(file, 'utf8');
  const { violates } = timed.find((mutant) => mutant.id === id) ?? { violates: [] };
  expect(text).toContain(`mutants: [${id}]`);
  // test/scenario/shipped.test.ts checks the scenario's outcome.
  expect(violates.some((invariant) => text.includes(`${invariant}: violates`))).toBe(true);
});

describe(`within ${MAX_SEEDS} seeds`, () => {
  slow.each(hunted.map((mutant) => [mutant.id, mutant] as const))(
    '%s is caught by an invariant that it declares',
    (id, { violates }) => {
      let found: string | null = null;
      for (let seed = 1; seed <= MAX_SEEDS && found === null; seed++)
        found = findViolated([id], seed);
      expect(violates).toContain(found);
    },
  );

  slow('correct Multi-Paxos violates nothing when its master reads under a lease', () => {
    for (let seed = 1; seed <= MAX_SEEDS; seed++) {
      expect(findViolated([], seed, { reads: 'lease' }), `hunt-${seed}`).toBeNull();
    }
  });
});
