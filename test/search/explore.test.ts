/** A search gives the same result however its work is shared, and records reproducible runs. */
import { describe, expect, test } from 'vitest';
import type { RaftState } from '../../protocols/raft/state.ts';
import { eventIdentity } from '../../sim/engine/index.ts';
import {
  BATCH,
  explore,
  exploreBatch,
  merge,
  only,
  pct,
  randomWalk,
  stalls,
  swarm,
  worldOf,
  type Found,
  type Search,
} from '../../sim/search/index.ts';
import { demandProgress } from '../progress/demand.ts';
import { followSteps } from '../../sim/trace/index.ts';
import { amount } from '../helpers/amount.ts';
import { finds } from '../helpers/finds.ts';
import { raftSearch, type RaftSearch } from '../helpers/raft-search.ts';
import { runText } from '../helpers/scenario-run.ts';
import { slow } from '../helpers/slow.ts';

function find(wanted: RaftSearch, meanRuns: number): [Search, Found] {
  const search = raftSearch(wanted);
  return [search, finds(search, { meanRuns })];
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

  slow('gives the same result in batches of any workers, the lowest failing run wins', () => {
    const search = raftSearch({ mutant: 'match-from-last-index', seed: 'workers 3' });
    const whole = explore(search, { runs: 8 * BATCH });
    const batches = Math.ceil(whole.runs / BATCH);
    // As two workers might: the later batches first.
    let shared = exploreBatch(search, (batches - 1) * BATCH, batches * BATCH);
    for (let batch = batches - 2; batch >= 0; batch--) {
      shared = merge(exploreBatch(search, batch * BATCH, (batch + 1) * BATCH), shared);
    }
    expect(whole.found).not.toBeNull();
    expect(shared).toEqual(whole);
  });

  slow('counts every run under its strategy', () => {
    const {
      strategies: accounts,
      runs,
      events,
    } = explore(raftSearch({ seed: 'sum' }), { runs: 200 });
    const sum = [...accounts.values()];
    expect(sum.reduce((total, account) => total + account.runs, 0)).toBe(runs);
    expect(sum.reduce((total, account) => total + account.events, 0)).toBe(events);
    expect([...accounts.keys()]).toEqual(
      expect.arrayContaining(['phases', 'random-walk', 'turns']),
    );
  });

  slow('sees its probes come true', () => {
    const { probes, states } = explore(raftSearch({ seed: 'probes' }), { runs: 600 });
    for (const [id, count] of probes) expect(count, id).toBeGreaterThan(0);
    expect(states.size).toBeGreaterThan(300);
  });

  slow('stops when it is told to', () => {
    let calls = 0;
    const { runs } = explore(raftSearch({ scope: { horizon: 5 } }), { runs: 100 * BATCH }, () => {
      calls++;
      return calls < 2;
    });
    expect(runs).toBe(2 * BATCH);
  });
});

/** The runs that the portfolio needs for one find of each bug. */
const soon: readonly [string, number][] = [
  ['dup-vote-count', 400],
  ['stale-vote-reply', 150],
  ['vote-cleared-same-term', 800],
  ['vote-skip-log-check', 20],
  ['vote-longest-log-wins', 400],
  ['quorum-third', 10],
  ['truncate-on-stale-ae', 30],
  ['no-prev-check', 10],
  ['prev-index-only', 40],
  ['commit-index-regress', 10],
  ['match-regress', 20],
  ['next-le-match', 60],
  ['commit-mode-not-median', 30],
  ['commit-beyond-last-new', 200],
  ['ack-before-fsync', 100],
  ['term-not-persisted', 400],
];

describe('the portfolio', () => {
  test.each(soon)('catches %s, and records a run that can be replayed', (mutant, meanRuns) => {
    const [search, found] = find({ mutant, seed: 'soon' }, meanRuns);
    const world = worldOf(search, found);
    const { performed, skipped, inexact } = followSteps(world, found.steps);
    if (found.atEnd) world.finish();
    expect([skipped, inexact]).toEqual([[], []]);
    expect(performed).toHaveLength(found.steps.length);
    expect(world.violation?.message).toBe(found.violation.message);
  });

  slow('finds Figure 8 with three nodes by Leader Completeness', () => {
    const [, found] = find({ mutant: 'commit-old-term', seed: 'figure 8' }, 3000);
    expect(found.violation.invariant).toBe('raft/leader-completeness');
  });
});

const recorded = [swarm, pct, randomWalk];

describe.each(recorded.map((strategy) => [strategy.name, strategy] as const))(
  '%s',
  (_name, strategy) => {
    test('records its runs from the initial state', () => {
      const mutant = strategy === swarm ? 'vote-skip-log-check' : 'append-without-conflict-check';
      const wanted = { mutant, portfolio: only(strategy) };
      const [search, found] = find(wanted, 400);
      const world = worldOf(search, found);
      followSteps(world, found.steps);
      expect(world.violation?.invariant).toBe(found.violation.invariant);
      expect(found.steps.length).toBeGreaterThan(3);
      expect(found.strategy).toBe(strategy.name);
    });
  },
);

describe('names in a recorded run', () => {
  test('are those of the events that happened', () => {
    const [search, found] = find({ mutant: 'truncate-on-stale-ae', seed: 'names' }, 30);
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
    const [, found] = find({ mutant: 'vote-componentwise', portfolio: only(stalls) }, 100);
    expect(found.violation.message).toContain('no leader committed a new entry within 3000 ms');
  });

  slow('is checked through observe() if no invariant covers it', () => {
    const wanted = {
      mutant: 'vote-componentwise',
      invariants: [],
      portfolio: only(stalls),
    };
    const [, found] = find(wanted, 100);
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

  test('ends as soon as progress is seen, however busy the clients are', () => {
    const wanted = { nodes: 3, clients: 6, seed: 'busy', portfolio: only(stalls) };
    const { found, events, runs } = explore(raftSearch(wanted), { runs: 40 });
    expect(found).toBeNull();
    expect(events / runs).toBeLessThan(400);
  });

  test('clean Raft makes progress after every run', () => {
    const search = raftSearch({ seed: 'alive', portfolio: only(stalls) });
    expect(explore(search, { runs: amount(100, 500) }).found).toBeNull();
  });
});
