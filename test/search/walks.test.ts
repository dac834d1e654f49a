/** Light walks in searches and properties: what they find, and what they must leave alone. */
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import type { AnyMessage, Effects, Invariant, Monitor, Protocol } from '../../sim/engine/index.ts';
import { schedules } from '../../sim/frontends/property/index.ts';
import { subject, type Subject } from '../../sim/load/run/index.ts';
import { searchFor } from '../../sim/pipeline/index.ts';
import type { ScenarioInput } from '../../sim/scenario/index.ts';
import { BLOCK, explore, exploreBatch, runBatch, worldOf } from '../../sim/search/index.ts';
import type { Exploration, Found } from '../../sim/search/index.ts';
import { LightEffects } from '../../sim/search/light/effects.ts';
import { followSteps } from '../../sim/trace/index.ts';
import { slow } from '../helpers/slow.ts';

interface State {
  ticks: number;
  isWrong: boolean;
  data: unknown;
}

type Tick = (state: State, effects: Effects<AnyMessage, 'tick'>) => void;

const TICKS = 3;

/** Each node has a timer that fires a few times. */
function ticking(tick: Tick, more: Partial<ScenarioInput> = {}): Subject {
  const protocol: Protocol<State, AnyMessage, 'tick', object> = {
    name: 'ticking',
    paper: 'none',
    durable: [],
    start(_durable, _options, effects) {
      effects.setTimer('tick', 1, 100);
      return { ticks: 0, isWrong: false, data: null };
    },
    onMessage: { Noise() {} },
    onTimer: {
      tick(state, effects) {
        tick(state, effects);
        if (++state.ticks < TICKS) effects.setTimer('tick', 1, 100);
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
    afterEvent: ({ nodes }, node) =>
      (nodes[node]?.state as State | null)?.isWrong ? { message: 'wrong', facts: [] } : null,
    fork: () => monitor,
  };
  const invariants: Invariant[] = [
    { id: 'ticking/right', title: 'right', source: 'none', create: () => monitor },
  ];
  const scenario = { protocol: './ticking.ts', cluster_config: { nodes: 3 }, ...more };
  return subject(scenario, { protocol, invariants });
}

function searched(tested: Subject, runs: number, strategy = 'portfolio'): Exploration {
  return explore(searchFor({ subject: tested, seed: '1', strategy }), { runs });
}

const rarelyWrong: Tick = (state, effects) => {
  state.isWrong = effects.choose(20_000) === 0;
};

slow('a find replays in the engine, and a property with its seed makes it too', () => {
  const tested = ticking(rarelyWrong);
  const search = searchFor({ subject: tested, seed: '1' });
  const found = explore(search, { runs: 256 }).found as Found;
  expect(found.arm).toBe('walks');
  const world = worldOf(search, found);
  expect(followSteps(world, found.steps)).toMatchObject({ inexact: [], skipped: [] });
  expect(world.violation).toEqual(found.violation);
  const [value] = fc.sample(schedules(tested), { seed: 1, path: String(found.run), numRuns: 1 });
  expect(value?.steps).toEqual(found.steps);
});

slow('walks that find nothing are counted, and change nothing else in the result', () => {
  const search = searchFor({ subject: ticking(() => {}), seed: '1' });
  const { scout: _, ...portfolio } = search.portfolio;
  const result = explore(search, { runs: 4 });
  expect(result.walks).toBeGreaterThan(400);
  expect({ ...result, walks: 0 }).toEqual(explore({ ...search, portfolio }, { runs: 4 }));
});

slow('a block makes the same walks whatever its thread did before', () => {
  const search = searchFor({ subject: ticking(() => {}), seed: '1' });
  const alone = exploreBatch(search, BLOCK, BLOCK + 32);
  expect(alone.walks).toBeGreaterThan(0);
  const inOneThread = (from: number, to: number): Exploration => {
    const batch = runBatch(search, from, to);
    for (;;) {
      const { done, value } = batch.next(true);
      if (done === true) return value;
    }
  };
  inOneThread(0, 8);
  expect(inOneThread(BLOCK, BLOCK + 32)).toEqual(alone);
});

test.each<[string, Tick]>([
  ['breaks an invariant', (state) => void (state.isWrong = true)],
  ['throws', () => void JSON.parse('')],
  ['makes its state cyclic', (state) => void (state.data = [state, state])],
  ['sends to an unknown node', (_state, effects) => effects.send('n9', { type: 'Noise' })],
])('a handler that %s only in a light world fails no search', (_name, tick) => {
  let calls = 0;
  const tested = ticking((state, effects) => {
    if (!(effects instanceof LightEffects)) return;
    calls++;
    tick(state, effects);
  });
  expect(searched(tested, 2).found).toBeNull();
  expect(calls).toBeGreaterThan(0);
});

const huge = { type: 'Noise', text: 'x'.repeat(1_000_000) };

test.each<[string, Tick]>([
  ['states', (state) => void (state.data = huge)],
  ['messages', (_state, effects) => effects.send('n1', huge)],
])('huge %s get one walk for each run', (_name, tick) => {
  expect(searched(ticking(tick, { bounds: { repeats: 0 } }), 3, 'walks').walks).toBe(3);
});

test('a walk ends at once if its first message is huge', () => {
  let sent = 0;
  const tested = ticking((_state, effects) => {
    if (effects instanceof LightEffects) sent++;
    effects.send('n1', huge);
  });
  searched(tested, 3, 'walks');
  expect(sent).toBe(3);
});

test('walks keep the bounds', () => {
  const afterRestart: Tick = (state, effects) => void (state.isWrong = effects.incarnation !== 0);
  expect(searched(ticking(afterRestart), 1, 'walks').found).not.toBeNull();
  for (const bounds of [{ crashes: 0 }, { restarts: 0 }]) {
    expect(searched(ticking(afterRestart, { bounds }), 1, 'walks').found).toBeNull();
  }
});

test.each(['portfolio', 'walks'])('%s makes no walk under synchrony or a fault model', (name) => {
  const synchronous = subject({ protocol: 'three-phase-commit', cluster_config: { nodes: 3 } });
  const modelled = ticking(() => {}, { allowed_faults: { crash: true, pause: true } });
  for (const tested of [synchronous, modelled]) expect(searched(tested, 8, name).walks).toBe(0);
});
