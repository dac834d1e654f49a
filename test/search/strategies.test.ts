/** What defines each strategy, seen in its runs. */
import { raftWorld } from '../helpers/worlds/raft.ts';
import { describe, expect, test } from 'vitest';
import { ChoiceClass, type Enabled, type Strategy } from '../../sim/engine/index.ts';
import {
  abstractState,
  entryAt,
  ordinaryWeights,
  Pct,
  RandomWalk,
  Rng,
  SearchContext,
  swarmPlan,
  weighted,
} from '../../sim/search/index.ts';
import { drawCore } from '../../sim/progress/core.ts';
import { raftSearch } from '../helpers/raft-search.ts';
import { slow } from '../helpers/slow.ts';

const { makeWorld, scope } = raftSearch();

function context(): SearchContext {
  return new SearchContext(makeWorld, scope, 'strategies');
}

type Look = (choice: number, enabled: Enabled, step: number) => void;

/** Performs one run and inspects each choice. */
function play(strategy: Strategy, look: Look): void {
  const choose = strategy.choose.bind(strategy);
  strategy.choose = (enabled, step) => {
    const choice = choose(enabled, step);
    look(choice, enabled, step);
    return choice;
  };
  const field = context();
  field.play(field.copy(1, strategy));
}

const all: readonly [string, (seed: number) => Strategy][] = [
  ['random-walk', (seed) => new RandomWalk(seed)],
  ['pct', (seed) => new Pct(seed, scope.horizon)],
];

describe.each(all)('%s', (_name, create) => {
  test('gives the same run for the same seed, and another for another', () => {
    const tapeOf = (seed: number) => {
      const tape: number[] = [];
      play(create(seed), (choice) => tape.push(choice));
      return tape.join();
    };
    expect(tapeOf(7)).toBe(tapeOf(7));
    expect(new Set([1, 2, 3, 4, 5].map(tapeOf)).size).toBe(5);
  });

  slow('chooses only enabled events', () => {
    for (let seed = 0; seed < 20; seed++) {
      play(create(seed), (choice, { count }) => {
        expect(choice).toBeGreaterThanOrEqual(0);
        expect(choice).toBeLessThan(count);
      });
    }
  });
});

describe('random-walk', () => {
  test('delivers the newest message more often than the oldest', () => {
    let [newest, oldest] = [0, 0];
    for (let seed = 0; seed < 40; seed++) {
      play(new RandomWalk(seed), (choice, { ends }) => {
        const deliveries = ends[ChoiceClass.deliver] as number;
        if (deliveries < 3 || choice >= deliveries) return;
        if (choice === deliveries - 1) newest++;
        if (choice === 0) oldest++;
      });
    }
    expect(newest).toBeGreaterThan(1.5 * oldest);
  });

  test('picks classes by weight and members uniformly', () => {
    const ends = new Int32Array([4, 4, 6, 6, 6, 6, 6, 6, 6, 6]);
    const enabled = { ends, count: 6 } as unknown as Enabled;
    const rng = new Rng(3);
    const hits = [0, 0, 0, 0, 0, 0];
    const draws = 60_000;
    for (let i = 0; i < draws; i++) (hits[weighted(enabled, ordinaryWeights, rng)] as number)++;
    const deliver = ordinaryWeights[ChoiceClass.deliver] as number;
    const timer = ordinaryWeights[ChoiceClass.timer] as number;
    const share = deliver / (deliver + timer) / 4;
    for (const hit of hits.slice(0, 4)) expect(hit / draws).toBeCloseTo(share, 1);
    for (const hit of hits.slice(4)) expect(hit / draws).toBeCloseTo((1 - 4 * share) / 2, 1);
  });
});

describe('pct', () => {
  slow('changes a priority at most depth - 1 times', () => {
    let most = 0;
    for (let seed = 0; seed < 200; seed++) {
      const strategy = new Pct(seed, scope.horizon);
      play(strategy, () => {});
      expect(strategy.changes).toBeLessThan(strategy.depth);
      most = Math.max(most, strategy.changes);
    }
    expect(most).toBe(4);
  });
});

describe('swarm', () => {
  test('leaves every kind of fault out of some runs and has it in others', () => {
    const seen = new Map<string, number>();
    const plans = 200;
    for (let seed = 0; seed < plans; seed++) {
      const kinds = new Set(swarmPlan(5, seed).faults.map(({ fault }) => fault.kind));
      for (const kind of kinds) seen.set(kind, (seen.get(kind) ?? 0) + 1);
    }
    for (const kind of ['crash', 'pause', 'clock-drift', 'loss', 'disk', 'random-partition']) {
      expect(seen.get(kind)).toBeGreaterThan(plans / 4);
      expect(seen.get(kind)).toBeLessThan((3 * plans) / 4);
    }
  });
});

describe('an abstract state', () => {
  test('does not tell nodes apart', () => {
    const field = context();
    const world = field.copy(1, new RandomWalk(11));
    field.play(world);
    const state = abstractState(world);
    world.nodes.reverse();
    expect(abstractState(world)).toBe(state);
  });

  test('tells worlds apart in which something happened', () => {
    const field = context();
    const states = new Set<number>();
    for (let seed = 0; seed < 50; seed++) {
      const world = field.copy(1, new RandomWalk(seed));
      field.play(world);
      states.add(abstractState(world));
    }
    expect(states.size).toBeGreaterThan(30);
  });
});

describe('random choices', () => {
  test('are uniform, or follow their weights', () => {
    const rng = new Rng(1);
    const hits = [0, 0, 0];
    for (let i = 0; i < 9000; i++) (hits[entryAt([1, 2, 6], rng.below(9))] as number)++;
    expect(hits[0]).toBeGreaterThan(850);
    expect(hits[0]).toBeLessThan(1150);
    expect(hits[2]).toBeGreaterThan(5800);
  });

  test('pick a core of a bare majority', () => {
    for (let seed = 0; seed < 20; seed++) {
      expect(new Set(drawCore(raftWorld({ nodes: 5 }), new Rng(seed))).size).toBe(3);
      expect(drawCore(raftWorld({ nodes: 4 }), new Rng(seed))).toHaveLength(3);
    }
  });
});
