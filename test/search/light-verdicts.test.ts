/** What happens in a light world is no verdict: only the engine's run counts. */
import { expect, test } from 'vitest';
import type { AnyMessage, Effects, Invariant, Monitor, Protocol } from '../../sim/engine/index.ts';
import { subject, type Subject } from '../../sim/load/run/index.ts';
import { searchFor } from '../../sim/pipeline/index.ts';
import { explore } from '../../sim/search/index.ts';
import { LightEffects } from '../../sim/search/light/effects.ts';

interface State {
  ticks: number;
  isWrong: boolean;
  data: unknown;
}

type Tick = (state: State, effects: Effects<AnyMessage, 'tick'>) => void;

const TICKS = 3;

/** Each node has a timer that fires a few times. */
function ticking(tick: Tick): Subject {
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
  const scenario = {
    protocol: './ticking.ts',
    cluster_config: { nodes: 4 },
    network_assumptions: { byzantine: true },
  };
  return subject(scenario, { protocol, invariants });
}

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
  const search = searchFor({ subject: tested, seed: '1', strategy: 'adversary' });
  expect(explore(search, { runs: 2 }).found).toBeNull();
  expect(calls).toBeGreaterThan(0);
});
