/** A power cut of all nodes, and a loss of the network that outlasts every session. */
import { expect, test } from 'vitest';
import { subject } from '../../sim/api/property.ts';
import type { World } from '../../sim/engine/index.ts';
import { hasTotalOutages } from '../../sim/pipeline/find/deep-bugs.ts';
import { searchFor, searchOf } from '../../sim/pipeline/index.ts';
import { unusedKeys } from '../../sim/scenario/index.ts';
import { explore, LONG_OUTAGE_US, only, SearchContext } from '../../sim/search/index.ts';
import type { Search } from '../../sim/search/index.ts';
import { outage } from '../../sim/search/strategies/outage.ts';
import * as lock from '../examples/lock.ts';
import { isSoak } from '../helpers/amount.ts';
import { finds } from '../helpers/finds.ts';
import { slow } from '../helpers/slow.ts';

const raft = { protocol: 'raft', cluster_config: { nodes: 3 } };
const search = (keys: object) => searchOf(subject({ ...raft, ...keys }), { seed: '1' });

/** The kinds of outages in the first runs. */
function outagesIn(keys: object): string[] {
  const { makeWorld, scope } = search(keys);
  const runs = outage.begin(new SearchContext(makeWorld, scope, '1'));
  const kinds = new Set<string>();
  const watch = (world: World) => {
    world.observer = {
      afterEvent() {
        if (world.nodes.every(({ status }) => status === 'down')) kinds.add('power');
        if (world.now >= LONG_OUTAGE_US) kinds.add('network');
      },
    };
  };
  for (let number = 0; number < 6; number++) expect(runs.run(number, watch).violation).toBeNull();
  return [...kinds].toSorted();
}

slow.each([
  [{}, ['network', 'power']],
  [{ duration: '20s' }, ['power']],
  [{ bounds: { crashes: 2 } }, ['network']],
  [{ bounds: { restarts: 2 } }, ['network']],
  [{ bounds: { losses: 1 } }, ['power']],
])('with %j, a correct Raft survives the outages %j', (keys, kinds) => {
  expect(outagesIn(keys)).toEqual(kinds);
});

test.each([
  [{}, true],
  [{ total_outages: false }, false],
  [{ allowed_faults: ['crash', 'pause'] }, false],
])('a search with %j tries outages: %s', (keys, has) => {
  expect(search(keys).portfolio.shares.some(({ strategy }) => strategy === outage)).toBe(has);
});

test.each([
  [{ allowed_faults: ['crash'] }, ['allowed_faults']],
  [{ faults: ['crash'] }, ['faults']],
  [{ network_assumptions: { byzantine: true } }, ['network_assumptions.byzantine']],
  [{ bounds: { crashes: 1 } }, []],
])('a request for outages with %j is ruled out by %j', (keys, others) => {
  const pbft = { protocol: 'pbft', cluster_config: { nodes: 4 }, total_outages: true };
  const { scenario } = subject(JSON.stringify({ ...pbft, ...keys }));
  expect(unusedKeys(scenario)).toEqual(others.map((beside) => ({ key: 'total_outages', beside })));
});

slow.each([
  ['raft', 'counter'],
  ['multi-paxos', 'append'],
  ['range-partitioning', 'counter'],
])('no retry of %s with the operations %s outlives its session', (protocol, operations) => {
  const retry = { idempotency: { dedup_window_seconds: 30 } };
  const right = search({ protocol, retry, workload: { clients: 3, operations } });
  let longRuns = 0;
  const count = ({ now }: World) => void (longRuns += Number(now >= LONG_OUTAGE_US));
  const { found } = explore({ ...right, count, portfolio: only(outage) }, { runs: 100 });
  expect(found).toBeNull();
  expect(longRuns).toBeGreaterThan(30);
});

function outagesOfCommit(mutants: string[]): Search {
  const workload = { clients: 2, operations: 'list-append' as const };
  const cluster = subject({ ...raft, protocol: 'commit-over-raft', mutants, workload });
  return searchFor({ subject: cluster, seed: '1', strategy: outage.name });
}

slow('a retry of commit-over-raft may outlive its session', () => {
  expect(explore(outagesOfCommit([]), { runs: 150 }).found).toBeNull();
});

// A find takes seconds, so the other tiers play the mutant's script.
if (isSoak) {
  slow('such a retry shows txn-own-commit-undone', () => {
    const { violation } = finds(outagesOfCommit(['txn-own-commit-undone']), { meanRuns: 500 });
    expect(['transactions/votes-last', 'history/linearizable']).toContain(violation.invariant);
  });
}

slow('most power cuts outlast the messages in flight', () => {
  const { makeWorld, scope } = search({ duration: '20s' });
  const runs = outage.begin(new SearchContext(makeWorld, scope, '1'));
  const lossy = new Set<number>();
  for (let number = 0; number < 8; number++) {
    runs.run(number, (world) => {
      world.observer = {
        afterEvent() {},
        onFault({ kind }) {
          if (kind === 'lose' && world.nodes.every(({ status }) => status === 'down'))
            lossy.add(number);
        },
      };
    });
  }
  expect(lossy.size).toBeGreaterThanOrEqual(3);
});

slow('an outage brings no destroyed node back', () => {
  const { makeWorld, scope } = search({ schedule: ['run 1s', { destroy: ['n1'] }] });
  const runs = outage.begin(new SearchContext(makeWorld, scope, '1'));
  for (let number = 0; number < 6; number++) {
    const { violation, world } = runs.run(number);
    expect(violation).toBeNull();
    expect(world.nodes[0]?.incarnation).toBe(0);
  }
});

test("a user's protocol gets outages only on request", () => {
  const own = (keys: object) =>
    hasTotalOutages(subject({ ...raft, protocol: './test/examples/lock.ts', ...keys }, lock));
  expect(own({})).toBe(false);
  expect(own({ total_outages: true })).toBe(true);
});

slow.each([
  [['paxos-acceptors-forgotten'], 'multi-paxos/current-acceptors-suffice'],
  [[], undefined],
])('after a power cut, Multi-Paxos with the mutants %j violates %s', (mutants, invariant) => {
  const paxos = search({
    protocol: 'multi-paxos',
    options: { acceptors: ['n1'] },
    invariants: ['multi-paxos/current-acceptors-suffice'],
    mutants,
  });
  const { found } = explore({ ...paxos, portfolio: only(outage) }, { runs: 100 });
  expect(found?.violation.invariant).toBe(invariant);
});
