/** Timing bugs: leases, clock drift and stale leaders. */
import { expect, test } from 'vitest';
import { searchOf } from '../../sim/pipeline/index.ts';
import { subjectOf } from '../../sim/load/run/subject.ts';
import { mutantScenario } from '../../sim/load/registry/mutant-scenarios.ts';
import { catalogue, mutants } from '../../sim/load/registry/catalogue.ts';
import { writeYaml } from '../../sim/scenario/write/yaml.ts';
import {
  BATCH,
  Rng,
  explore,
  SearchContext,
  only,
  StaleLeader,
  type Search,
} from '../../sim/search/index.ts';
import { driftClocks } from '../../sim/search/clocks.ts';
import { takeover } from '../../sim/search/strategies/takeover.ts';
import { amount } from '../helpers/amount.ts';
import { slow } from '../helpers/slow.ts';
import { raftSearch } from '../helpers/raft-search.ts';

/** The world in which a mutant of leases is searched; clean: without the mutant. */
function leases(id: string, isClean = false): Search {
  const mutant = mutants().find((one) => one.id === id);
  const entry = catalogue.protocols.get('raft');
  if (mutant === undefined || entry === undefined) throw new Error(`there is no ${id}`);
  const scenario = mutantScenario(mutant, entry);
  const options = { ...scenario.options, reads: 'lease' };
  const clean = { ...scenario, options, mutants: [], expect: 'holds' as const };
  const subject = subjectOf(writeYaml(isClean ? clean : scenario), 'leases.yaml', catalogue);
  return searchOf(subject, { seed: 'leases', portfolio: only(takeover) });
}

test('finds a lease that outlives its leader', () => {
  const { found } = explore(leases('lease-no-vote-guard'), { runs: 8192 });
  expect(found?.violation.invariant).toBe('history/linearizable');
});

slow('finds a promise that a restart forgets, while the leader counts on it', () => {
  const { found } = explore(leases('lease-not-reset-on-restart'), { runs: 20 * BATCH });
  expect(found?.violation.invariant).toBe('history/linearizable');
});

slow('finds nothing wrong with leases whose clocks stay within the bound', () => {
  const runs = amount(200, BATCH);
  const { found, events } = explore(leases('lease-no-vote-guard', true), { runs });
  expect(found).toBeNull();
  expect(events).toBeGreaterThanOrEqual(30 * runs);
});

test('clocks drift only if safety depends on them, and only within the bound', () => {
  const driftsIn = ({ makeWorld, scope, seed }: Search) => {
    const context = new SearchContext(makeWorld, scope, seed);
    const world = context.copy(1, new StaleLeader(1, context.bounds));
    driftClocks(world, new Rng(1));
    return world.nodes.map(({ clock }) => Math.abs(clock.driftPpm));
  };
  // The mutant's bound is 75 ms of 150: a half, shared by two clocks.
  expect(driftsIn(leases('lease-clock-skew'))).toEqual([250_000, 250_000, 250_000]);
  expect(driftsIn(raftSearch())).toEqual([0, 0, 0]);
});

slow('a leader hears of later terms last', () => {
  const { makeWorld, scope } = raftSearch({ nodes: 3 });
  const context = new SearchContext(makeWorld, scope, 'last');
  let [split, news] = [0, 0];
  for (let seed = 0; seed < 100; seed++) {
    const strategy = new StaleLeader(seed, context.bounds);
    const choose = strategy.choose.bind(strategy);
    strategy.choose = (enabled) => {
      const choice = choose(enabled);
      if (context.bounds.leaders < 2) return choice;
      split++;
      const event = enabled.at(choice);
      if (event !== null && context.bounds.isNewsToLeader(event)) news++;
      return choice;
    };
    context.play(context.copy(seed, strategy));
  }
  expect(split).toBeGreaterThan(100);
  expect(news / split).toBeLessThan(0.1);
});
