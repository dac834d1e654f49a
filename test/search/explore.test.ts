/** A search gives the same result however its work is shared, and records reproducible runs. */
import { describe, expect, test } from 'vitest';
import type { RaftState } from '../../protocols/raft/state.ts';
import { eventIdentity } from '../../sim/engine/index.ts';
import {
  BLOCK,
  defaultPortfolio,
  explore,
  exploreBatch,
  livenessStrategy,
  merge,
  only,
  portfolioFor,
  RandomWalk,
  strategyOf,
  swarm,
  worldOf,
  type Found,
  type Search,
  type SearchStrategy,
} from '../../sim/search/index.ts';
import { demandProgress } from '../../sim/progress/check.ts';
import { rounds, swarmWalks } from '../../sim/search/strategies/untimed.ts';
import { followSteps } from '../../sim/trace/index.ts';
import { amount } from '../helpers/amount.ts';
import { raftSearch, type RaftSearch } from '../helpers/raft-search.ts';
import { runText } from '../helpers/scenario-run.ts';
import { slow } from '../helpers/slow.ts';

function find(wanted: RaftSearch, runs: number): [Search, Found] {
  const search = raftSearch(wanted);
  const { found } = explore(search, { runs });
  if (found === null) throw new Error(`${wanted.mutant} is not found in ${runs} runs`);
  return [search, found];
}

describe('a search', () => {
  slow('gives equal results for equal seeds, other runs for other seeds', () => {
    const runs = amount(40, 200);
    const one = explore(raftSearch({ seed: 'same' }), { runs });
    const two = explore(raftSearch({ seed: 'same' }), { runs });
    const other = explore(raftSearch({ seed: 'other' }), { runs });
    expect(two).toEqual(one);
    expect(other.events).not.toBe(one.events);
    expect(one.found).toBeNull();
  });

  slow('gives the same result in blocks of any workers, the lowest failing run wins', () => {
    const search = raftSearch({ mutant: 'match-from-last-index', seed: 'workers 3' });
    const whole = explore(search, { runs: 8 * BLOCK });
    const blocks = Math.ceil(whole.runs / BLOCK);
    // As two workers might: the later blocks first.
    let shared = exploreBatch(search, (blocks - 1) * BLOCK, blocks * BLOCK);
    for (let block = blocks - 2; block >= 0; block--) {
      shared = merge(exploreBatch(search, block * BLOCK, (block + 1) * BLOCK), shared);
    }
    expect(whole.found).not.toBeNull();
    expect(shared).toEqual(whole);
  });

  slow('counts every run under its strategy', () => {
    const { arms: accounts, runs, events } = explore(raftSearch({ seed: 'sum' }), { runs: 200 });
    const sum = [...accounts.values()];
    expect(sum.reduce((total, account) => total + account.runs, 0)).toBe(runs);
    expect(sum.reduce((total, account) => total + account.events, 0)).toBe(events);
    expect(accounts.size).toBeGreaterThan(5);
  });

  slow('sees its probes come true', () => {
    const { probes, states } = explore(raftSearch({ seed: 'probes' }), { runs: 600 });
    for (const [id, count] of probes) expect(count, id).toBeGreaterThan(0);
    expect(states.size).toBeGreaterThan(300);
  });

  slow('stops when it is told to', () => {
    let calls = 0;
    const { runs } = explore(raftSearch({ scope: { horizon: 5 } }), { runs: 100 * BLOCK }, () => {
      calls++;
      return calls < 2;
    });
    expect(runs).toBe(2 * BLOCK);
  });

  test('requires a batch to start at a block boundary', () => {
    expect(() => exploreBatch(raftSearch(), 1, 10)).toThrow('begins where a block begins');
  });
});

/** The runs within which the portfolio must find each bug: about ten times the measured number. */
const soon: readonly [string, number][] = [
  ['dup-vote-count', 4000],
  ['stale-vote-reply', 600],
  ['vote-cleared-same-term', 8000],
  ['vote-skip-log-check', 200],
  ['vote-longest-log-wins', 4000],
  ['quorum-third', 100],
  ['truncate-on-stale-ae', 300],
  ['no-prev-check', 100],
  ['prev-index-only', 400],
  ['commit-index-regress', 100],
  ['match-regress', 200],
  ['next-le-match', 600],
  ['commit-mode-not-median', 300],
  ['commit-beyond-last-new', 2000],
  ['ack-before-fsync', 1000],
  ['term-not-persisted', 4000],
];

describe('the portfolio', () => {
  test.each(soon)(
    'catches %s within %i runs, and records a run that can be replayed',
    (mutant, runs) => {
      const [search, found] = find({ mutant, seed: 'soon' }, runs);
      const world = worldOf(search, found);
      const { performed, skipped, inexact } = followSteps(world, found.steps);
      if (found.atEnd) world.finish();
      expect([skipped, inexact]).toEqual([[], []]);
      expect(performed).toHaveLength(found.steps.length);
      expect(world.violation?.message).toBe(found.violation.message);
    },
  );

  slow('finds Figure 8 with three nodes by Leader Completeness', () => {
    const [, found] = find({ mutant: 'commit-old-term', seed: 'figure 8' }, 30_000);
    expect(found.violation.invariant).toBe('raft/leader-completeness');
  });
});

/** A user's strategy may return its choices. This one ignores `watch`, so only they can serve. */
const taped: SearchStrategy = {
  name: 'taped',
  source: 'a test',
  begin: (context) => ({
    run(number) {
      const tape: number[] = [];
      const walk = new RandomWalk(context.seedOf(number));
      const choose = walk.choose.bind(walk);
      walk.choose = (enabled) => {
        const choice = choose(enabled);
        tape.push(choice);
        return choice;
      };
      const world = context.copy(number, walk);
      const { events } = context.play(world);
      const worldSeed = context.worldSeedOf(number);
      return { events, violation: world.violation, world, worldSeed, tape };
    },
  }),
};

const recorded = [taped, swarm, rounds, swarmWalks];

describe.each(recorded.map((arm) => [arm.name, arm] as const))('%s', (_name, arm) => {
  test('records its runs from the initial state', () => {
    const mutant = arm === swarm ? 'vote-skip-log-check' : 'append-without-conflict-check';
    const wanted = { mutant, portfolio: only(arm) };
    const [search, found] = find(wanted, 4 * BLOCK);
    const world = worldOf(search, found);
    followSteps(world, found.steps);
    expect(world.violation?.invariant).toBe(found.violation.invariant);
    expect(found.steps.length).toBeGreaterThan(3);
    expect(found.arm).toBe(arm.name);
  });
});

describe('names in a recorded run', () => {
  test('are those of the events that happened', () => {
    const [search, found] = find({ mutant: 'truncate-on-stale-ae', seed: 'names' }, 500);
    const world = worldOf(search, found);
    const names: string[] = [];
    world.observer = {
      beforeEvent: (event) => names.push(eventIdentity(world, event)),
      afterEvent: () => {},
    };
    followSteps(world, found.steps);
    expect(names).toEqual(found.steps.map(({ identity }) => identity));
  });
});

describe('liveness', () => {
  slow('is checked after faults have ended, and a cluster that can get stuck is detected', () => {
    const [, found] = find(
      { mutant: 'vote-componentwise', portfolio: only(livenessStrategy()) },
      4000,
    );
    expect(found.violation.message).toContain('no leader committed a new entry within 3000 ms');
  });

  slow('is checked through observe() if no invariant covers it', () => {
    const wanted = {
      mutant: 'vote-componentwise',
      invariants: [],
      portfolio: only(livenessStrategy()),
    };
    const [, found] = find(wanted, 4000);
    expect(found.violation.invariant).toBe('liveness/core-makes-progress');
  });

  test('undecided entries are not required: they may be dropped when faults end', () => {
    const puts = Array.from({ length: 30 }, (_, i) => `  - request n1 put x ${i}\n`);
    const text = `name: n1 has entries that its successor lacks
protocol: raft
cluster_config: { nodes: 3 }
disk: { sync_ms: 0 }
after_schedule: stop
schedule:
  - fire n1 election
  - run 100ms
  - isolate n1
${puts.join('')}  - run 1s
`;
    const world = runText(text, '1');
    const lengths = () =>
      world.nodes.map(({ state }) => (state as RaftState | null)?.log.lastIndex);
    expect(lengths()).toEqual([31, 2, 2]);
    expect(demandProgress(world, [0, 1])).toBeNull();
    expect(lengths()[0]).toBeLessThan(31);
  });

  test('is checked after a few of the walks and phases, and no other run changes', () => {
    const about = {
      mayLie: false,
      leansOnClocks: false,
      assumesSynchrony: false,
      writesTakeTime: false,
    };
    const promising = portfolioFor(defaultPortfolio, { ...about, promisesProgress: true });
    const silent = portfolioFor(defaultPortfolio, { ...about, promisesProgress: false });
    let demands = 0;
    for (let number = 0; number < 2 * BLOCK; number++) {
      const { name } = strategyOf(promising, 'seed', number);
      if (name === 'stalls') demands++;
      const before = name === 'stalls' ? ['random-walk', 'phases'] : [name];
      expect(before).toContain(strategyOf(silent, 'seed', number).name);
    }
    expect(demands).toBeGreaterThan(155);
    expect(demands).toBeLessThan(255);
  });

  test('ends as soon as progress is seen, however busy the clients are', () => {
    const wanted = { nodes: 3, clients: 6, seed: 'busy', portfolio: only(livenessStrategy()) };
    const { found, events, runs } = explore(raftSearch(wanted), { runs: 40 });
    expect(found).toBeNull();
    expect(events / runs).toBeLessThan(400);
  });

  test('clean Raft makes progress after every run', () => {
    const search = raftSearch({ seed: 'alive', portfolio: only(livenessStrategy()) });
    expect(explore(search, { runs: amount(100, 500) }).found).toBeNull();
  });
});
