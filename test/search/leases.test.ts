/** In untimed order a lease expires on time. Otherwise correct protocols would fail. */
import { expect, test } from 'vitest';
import { historyInvariants } from '../../invariants/history/monitor.ts';
import { Choices, run, World, type Enabled, type Violation } from '../../sim/engine/index.ts';
import { searchOf } from '../../sim/pipeline/index.ts';
import { subjectOf } from '../../sim/load/run/subject.ts';
import { mutantScenario } from '../../sim/load/registry/mutant-scenarios.ts';
import { catalogue } from '../../sim/load/registry/catalogue.ts';
import { writeYaml } from '../../sim/scenario/write/yaml.ts';
import { defaultScope, explore, RandomWalk, ScopedBounds } from '../../sim/search/index.ts';
import { amount } from '../helpers/amount.ts';
import { entryWorld } from '../helpers/worlds/entry.ts';
import { slow } from '../helpers/slow.ts';

/** A random walk that never chooses the expiry of a lease. */
class LateLeases extends RandomWalk {
  override choose(enabled: Enabled): number {
    for (;;) {
      const choice = super.choose(enabled);
      if (enabled.at(choice)?.name !== 'master') return choice;
    }
  }
}

const scope = { ...defaultScope, crashes: 0, drops: 0, duplicates: 0, operations: 12 };

interface Subject {
  readonly protocol: string;
  readonly mutants?: readonly string[];
  /** False: the protocol does not say which timers end a lease. */
  readonly isBounded?: boolean;
}

/** The first stale read of some runs of 200 events, if any. */
function staleRead(
  { protocol, mutants = [], isBounded = true }: Subject,
  runs = 500,
): Violation | null {
  const { config } = entryWorld({
    protocol,
    mutants,
    clients: 2,
    options: { reads: 'lease' },
    network: { latencyUs: 1000 },
    invariants: historyInvariants.filter(({ id }) => id === 'history/linearizable'),
  });
  const unbounded = { ...config.protocol, leaseTimers: [] };
  const chosen = isBounded ? config.protocol : unbounded;
  const fresh = new World({ ...config, protocol: chosen, careful: false }, new LateLeases(0));
  for (let seed = 1; seed <= runs; seed++) {
    const world = fresh.fork(new LateLeases(seed));
    const choices = new Choices(new ScopedBounds(scope));
    run(world, { untilUs: Number.MAX_SAFE_INTEGER, maxEvents: 200 }, choices);
    const violation = world.violation ?? world.finish();
    if (violation !== null) return violation;
  }
  return null;
}

test('a lease that never ends lets a leader answer with old values', () => {
  const subject = { protocol: 'raft', mutants: ['lease-without-checkquorum'] };
  expect(staleRead(subject)?.invariant).toBe('history/linearizable');
});

// About one run in 2,000 shows it.
slow('a lease whose timer may be late for ever lets a leader answer with old values', () => {
  const subject = { protocol: 'multi-paxos', isBounded: false };
  expect(staleRead(subject, 10_000)?.invariant).toBe('history/linearizable');
});

test.each(['multi-paxos', 'raft'])('%s reads nothing stale under leases in any order', (name) => {
  expect(staleRead({ protocol: name }, amount(80, 500))).toBeNull();
});

/** The search of a mutant of Multi-Paxos; `mutants` may be none of them. */
function searched(mutants: readonly string[], runs = 2048): Violation | undefined {
  const entry = catalogue.protocols.get('multi-paxos');
  const mutant = entry?.mutants.find(({ id }) => id === 'paxos-master-lease-skew');
  if (mutant === undefined || entry === undefined) throw new Error('there is no such mutant');
  const scenario = mutantScenario(mutant, entry);
  const options = { ...scenario.options, reads: 'lease', clock_drift_ppm: 400_000 };
  const text = writeYaml({ ...scenario, options, mutants: [...mutants] });
  const subject = subjectOf(text, 'lease.yaml', catalogue);
  return explore(searchOf(subject, { seed: '1' }), { runs }).found?.violation;
}

slow('a search finds that a lease without a margin fails under clock drift', () => {
  expect(searched(['paxos-master-lease-skew'])?.invariant).toBe('history/linearizable');
  expect(searched([], amount(150, 2048))).toBeUndefined();
});
