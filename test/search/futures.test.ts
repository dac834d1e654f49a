/** The `futures` strategy: which searches get it, what it finds, and its store. */
import { assert, expect, test } from 'vitest';
import { subject } from '../../sim/api/property.ts';
import { failureOf, searchFor } from '../../sim/pipeline/index.ts';
import { shrinkRequestOf } from '../../sim/shrink/request.ts';
import { recordAsScenario } from '../../sim/pipeline/save/as-scenario.ts';
import { factsOf } from '../../sim/search/futures/facts.ts';
import { futures } from '../../sim/search/futures/index.ts';
import { Player } from '../../sim/search/futures/player.ts';
import { Store } from '../../sim/search/futures/store.ts';
import { BATCH, explore, Rng, SearchContext } from '../../sim/search/index.ts';
import { shrink } from '../../sim/shrink/steps/index.ts';
import { amount } from '../helpers/amount.ts';
import { slow } from '../helpers/slow.ts';

const paxos = {
  protocol: 'multi-paxos',
  cluster_config: { nodes: 3 },
  workload: { clients: 2, operations: 'register' as const },
};
const leased = { ...paxos, options: { reads: 'lease' } };

const searchOf = (keys: object) =>
  searchFor({ subject: subject({ ...leased, ...keys }), seed: '1', strategy: 'futures' });

test.each([
  [leased, true],
  [{ ...leased, protocol: 'raft' }, true],
  [paxos, false],
])('whether the default search of %j has futures: %s', (scenario, has) => {
  const { shares } = searchFor({ subject: subject(scenario), seed: '1' }).portfolio;
  expect(shares.some(({ strategy }) => strategy === futures)).toBe(has);
});

slow('finds a lease that outlives an empty disk, which shrinks and fails as a scenario', () => {
  const mutants = ['paxos-lease-empty-disk'];
  const { found } = explore(searchOf({ mutants }), { runs: BATCH });
  assert(found);
  expect(found.violation.invariant).toBe('history/linearizable');
  const failure = failureOf(subject({ ...leased, mutants }), found);
  const shrunk = shrink(shrinkRequestOf(failure));
  const saved = shrunk && recordAsScenario({ failure, shrunk });
  expect(saved?.trace.header.scenario.text).toContain('restart');
  expect(saved?.trace.footer?.violation?.invariant).toBe('history/linearizable');
});

slow.each([
  {},
  { options: { reads: 'lease', acceptors: ['n1'] } },
  { protocol: 'raft', options: { reads: 'lease', async_storage: true }, disk: { sync_ms: 1 } },
])('accuses no right lease with %j', (keys) => {
  expect(explore(searchOf(keys), { runs: amount(20, BATCH) }).found).toBeNull();
});

test('a common level stops growing, and leaves room for a rare one', () => {
  const { makeWorld, scope, seed } = searchOf({});
  const start = new Player(new SearchContext(makeWorld, scope, seed)).start(1);
  const common = factsOf(start.world, start.past, true);
  const store = new Store();
  const rng = new Rng(1);
  const kept = Array.from({ length: 1000 }, (_, cell) =>
    store.offer(start, { ...common, cell }, rng),
  );
  expect([kept.at(0), kept.at(-1)]).toEqual([true, false]);
  const rare = { ...common, level: { ...common.level, serves: true } };
  expect(store.offer(start, rare, rng)).toBe(true);
});
