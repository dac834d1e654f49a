/** The `turns` strategy: what it finds, how its runs repeat, and the limits of its store. */
import { describe, expect, test } from 'vitest';
import { timed, type Invariant, type Monitor, type Protocol } from '../../sim/engine/index.ts';
import { subject } from '../../sim/load/run/index.ts';
import { searchOf } from '../../sim/pipeline/index.ts';
import { BATCH, explore, faultless, only, Rng } from '../../sim/search/index.ts';
import { SearchContext, StepNotes, worldOf } from '../../sim/search/index.ts';
import type { Found, Search } from '../../sim/search/index.ts';
import { featuresOf } from '../../sim/search/turns/features.ts';
import { turns } from '../../sim/search/turns/index.ts';
import { Player } from '../../sim/search/turns/player.ts';
import { LIMITS, Store } from '../../sim/search/turns/store.ts';
import { followSteps } from '../../sim/trace/index.ts';
import { raftSearch } from '../helpers/raft-search.ts';
import { slow } from '../helpers/slow.ts';

function contextOf({ makeWorld, scope, seed }: Search): SearchContext {
  return new SearchContext(makeWorld, scope, seed);
}

/** A protocol with one timer and no messages. Nothing is durable, and `observe` shows nothing. */
function ticking<State extends object>(
  start: () => State,
  tick: (state: State, choose: (bound: number) => number) => void,
  isWrong: (state: State) => boolean,
): Search {
  const protocol: Protocol<State, never, 'tick', object> = {
    name: 'ticking',
    paper: 'none',
    durable: [],
    start(_durable, _options, effects) {
      effects.setTimer('tick', 1, 100);
      return start();
    },
    onMessage: {},
    onTimer: {
      tick(state, effects) {
        tick(state, (bound) => effects.choose(bound));
        effects.setTimer('tick', 1, 100);
      },
    },
    onRequest() {},
    observe: () => ({
      role: 'node',
      epoch: 0,
      leads: false,
      leader: null,
      decided: 0,
      applied: 0,
      log: null,
    }),
  };
  const monitor: Monitor = {
    afterEvent({ nodes }, node) {
      const state = nodes[node]?.state as State | null;
      return state && isWrong(state) ? { message: 'the state is wrong', facts: [] } : null;
    },
    fork: () => monitor,
  };
  const invariants: Invariant[] = [
    { id: 'ticking/right', title: 'right', source: 'none', create: () => monitor },
  ];
  const scenario = { protocol: './ticking.ts', cluster_config: { nodes: 3 } };
  return searchOf(subject(scenario, { protocol, invariants }), {
    seed: '1',
    portfolio: only(turns),
  });
}

/** Ten draws in a row must succeed, which has a probability of one in a million. */
function combinationLock(): Search {
  return ticking(
    () => ({ stage: 'a' }),
    (state, choose) => {
      state.stage = state.stage !== 'jammed' && choose(4) === 0 ? `${state.stage}a` : 'jammed';
    },
    ({ stage }) => stage.length > 10,
  );
}

describe('turns', () => {
  test('does not blame a protocol for what only a copy of its state does', () => {
    let wrongCopies = 0;
    const search = ticking(
      () => ({ ticks: 0, mirror: 0 }),
      (state) => {
        // In a copy, the getter is a value.
        if (state.ticks === 0) Object.defineProperty(state, 'mirror', { get: () => state.ticks });
        if (++state.ticks !== state.mirror) wrongCopies++;
      },
      ({ ticks, mirror }) => ticks !== mirror,
    );
    expect(explore(search, { runs: 3 }).found).toBeNull();
    expect(wrongCopies).toBeGreaterThan(0);
  });

  slow.each([0, 1])('keeps to %i crashes from the start until a liveness check', (crashes) => {
    const runs = turns.begin(contextOf(raftSearch({ scope: { ...faultless, crashes } })));
    const counts = Array.from({ length: 30 }, (_, number) => {
      const notes = new StepNotes();
      runs.run(number, (world) => notes.watch(world));
      const check = notes.steps.findIndex(({ endsFaults }) => endsFaults);
      return notes.steps
        .slice(0, check < 0 ? undefined : check)
        .filter(({ fault }) => fault?.kind === 'crash').length;
    });
    expect(Math.max(...counts)).toBe(crashes);
  });
});

describe('a long run', () => {
  slow(
    'builds on rare states that only the state shows, and the seed alone repeats the failure',
    () => {
      const search = combinationLock();
      const found = explore(search, { runs: 4 * BATCH }).found as Found;
      const notes = new StepNotes();
      const again = turns.begin(contextOf(search)).run(found.run, (world) => notes.watch(world));
      expect(again.violation).toEqual(found.violation);
      expect(notes.steps).toEqual(found.steps);
      const world = worldOf(search, found);
      expect(followSteps(world, found.steps)).toMatchObject({ skipped: [], inexact: [] });
      expect(world.violation).toEqual(found.violation);
    },
  );
});

describe('features', () => {
  const actors = new Map([
    ['n1', 0],
    ['n2', 1],
  ]);
  const node = (ballot: number, command: string, voter = 'n1'): object => ({
    slots: [{ status: 'accepted', ballot, command }],
    votes: { [voter]: ballot },
  });

  test('ignore the values of commands, the sizes of numbers and who has replied', () => {
    const others = featuresOf([node(40, 'c7', 'n2'), node(9, 'c8')], actors);
    expect(featuresOf([node(1, 'c1'), node(2, 'c2')], actors)).toEqual(others);
  });

  test('show that two nodes disagree about an entry', () => {
    const agreeing = featuresOf([node(1, 'c1'), node(2, 'c1')], actors);
    const disagreeing = featuresOf([node(1, 'c1'), node(2, 'c2')], actors);
    expect(disagreeing.singles.size).toBe(agreeing.singles.size + 1);
  });
});

describe('the store', () => {
  const wordOf = (number: number): string =>
    `word ${String(number).replaceAll(/\d/g, (digit) => 'abcdefghij'.charAt(Number(digit)))}`;

  /** Offers worlds whose first node has these states. */
  function storeAfter(count: number, stateOf: (number: number) => object): Store {
    const start = new Player(contextOf(combinationLock())).start(1);
    const store = new Store();
    const rng = new Rng(1);
    for (let number = 0; number < count; number++) {
      const world = start.world.fork(timed);
      world.own(0).state = stateOf(number);
      store.offer({ ...start, world }, rng);
    }
    return store;
  }

  const cyclic: Record<string, unknown> = { stage: 'cyclic' };
  cyclic['left'] = cyclic;
  cyclic['right'] = [cyclic, cyclic];

  test.each([
    ['a cycle', cyclic],
    ['a huge list', { list: Array.from({ length: 100_000 }, () => 0) }],
    ['a huge text', { text: 'x'.repeat(1_000_000) }],
  ])('keeps no world with %s', (_what, state) => {
    const store = storeAfter(2, () => state);
    expect(store.used).toMatchObject({ worlds: 0, weight: 0 });
    expect(store.pick(new Rng(1))).toBeNull();
  });

  test('limits the weight of states that keep growing', () => {
    const { used } = storeAfter(300, (number) => ({
      stage: wordOf(number),
      text: 'x'.repeat(2000 * number),
    }));
    expect(used.weight).toBeLessThanOrEqual(LIMITS.weight);
    expect(used.weight).toBeGreaterThan(LIMITS.weight - LIMITS.weightOfOne);
  });

  slow('limits the worlds and features of states that are always new', () => {
    const { used } = storeAfter(6000, (number) => ({ stage: wordOf(number) }));
    expect(used).toMatchObject({ worlds: LIMITS.worlds, cells: LIMITS.cells });
  });
});
