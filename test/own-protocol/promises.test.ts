/** A search keeps to the leases that a protocol states, and checks the liveness it promises. */
import { expect } from 'vitest';
import { termination, type Invariant, type Monitor, type Protocol } from 'schism/engine';
import { subject } from '../../sim/load/run/index.ts';
import { searchOf } from '../../sim/pipeline/index.ts';
import { explore, only, randomWalk } from '../../sim/search/index.ts';
import { aimed } from '../../sim/search/strategies/aimed.ts';
import { slow } from '../helpers/slow.ts';

interface State {
  holds: boolean;
  hasWaited: boolean;
}

const WAIT_MS = 1000;
const scenario = {
  protocol: './handover.ts',
  cluster_config: { nodes: 3 },
  bounds: { crashes: 0 },
};

/** n1 begins with a lease, and n2 takes over once it has waited. */
function handover(leaseMs: number): Protocol<State, never, 'lease' | 'wait', object> {
  return {
    name: 'handover',
    paper: 'none',
    takesPuts: false,
    durable: [],
    leaseTimers: ['lease'],
    start(_durable, _options, effects) {
      effects.setTimer('lease', leaseMs, leaseMs);
      effects.setTimer('wait', WAIT_MS, WAIT_MS);
      return { holds: effects.self === 'n1', hasWaited: false };
    },
    onTimer: {
      lease(state) {
        state.holds = false;
      },
      wait(state, effects) {
        state.holds ||= effects.self === 'n2';
        state.hasWaited = true;
      },
    },
    onMessage: {},
    onRequest() {},
    observe: () => ({
      role: 'node',
      leads: false,
      leader: null,
      applied: 0,
      epoch: 0,
      decided: 0,
      log: null,
    }),
  };
}

const asFunction = {
  'one holder': (nodes: readonly State[]) => nodes.filter(({ holds }) => holds).length <= 1,
};
const monitor: Monitor = {
  afterEvent({ nodes }) {
    const holders = nodes.filter(({ state }) => (state as State | null)?.holds);
    return holders.length > 1 ? { message: 'two holders', facts: [] } : null;
  },
  fork: () => monitor,
};
const asMonitor: Invariant[] = [
  { id: 'nodes/one-holder', title: 'one holder', source: 'none', create: () => monitor },
];

slow.each([
  ['a function', asFunction, {}],
  ['a monitor', asMonitor, {}],
  ['a function, with pauses', asFunction, { faults: { pause: true }, duration: '2s' }],
])('only a lease that is too long has two holders, for %s', (_name, invariants, more) => {
  const violated = (leaseMs: number): string | undefined => {
    const protocol = { ...handover(leaseMs), driftBoundPpm: () => 10_000 };
    const tested = subject(JSON.stringify({ ...scenario, ...more }), { protocol, invariants });
    return explore(searchOf(tested, { seed: '1' }), { runs: 60 }).found?.violation.invariant;
  };
  expect(violated(900)).toBeUndefined();
  expect(violated(1100)).toBe('nodes/one-holder');
});

function promising(hasDecided: (state: State) => boolean, more = {}) {
  const invariants = [termination(hasDecided, { needsOnlyQuorum: false })];
  return subject({ ...scenario, ...more }, { protocol: handover(900), invariants });
}

slow.each([
  ['correct nodes', {}],
  [
    'a Byzantine node',
    { cluster_config: { nodes: 4 }, network_assumptions: { byzantine: ['n4'] } },
  ],
])('most runs check a promise of liveness, with %s', (_name, more) => {
  const search = searchOf(
    promising(({ hasWaited }) => hasWaited, more),
    { seed: '1' },
  );
  let checked = 0;
  const { found } = explore(
    { ...search, count: (world) => void (checked += Number(world.faultsPending === 0)) },
    { runs: 100 },
  );
  expect(found).toBeNull();
  expect(checked).toBeGreaterThan(50);
});

slow('the first random walk finds that no node ever decides', () => {
  const search = searchOf(
    promising(() => false),
    { seed: '1', portfolio: only(randomWalk) },
  );
  expect(explore(search, { runs: 1 }).found?.violation.invariant).toBe('consensus/termination');
});

slow('under a fault model, a run with aimed faults lasts until the deadline', () => {
  const violated = (hasDecided: (state: State) => boolean) => {
    const invariants = [termination(hasDecided, { needsOnlyQuorum: false, withinMs: 15_000 })];
    const text = JSON.stringify({ ...scenario, bounds: {}, faults: ['crash'] });
    const tested = subject(text, { protocol: handover(900), invariants });
    const search = searchOf(tested, { seed: '1', portfolio: only(aimed) });
    return explore(search, { runs: 10 }).found?.violation.invariant;
  };
  expect(violated(({ hasWaited }) => hasWaited)).toBeUndefined();
  expect(violated(() => false)).toBe('consensus/termination');
});

slow('a late run past the last epoch gets no check, as its timeouts may have grown', () => {
  const protocol = handover(60_000);
  const observe = (state: State) => ({
    ...protocol.observe(state),
    epoch: state.hasWaited && !state.holds ? 20 : 0,
  });
  const invariants = [termination(() => false, { needsOnlyQuorum: false })];
  const tested = subject(scenario, { protocol: { ...protocol, observe }, invariants });
  const search = searchOf(tested, { seed: '1', portfolio: only(randomWalk) });
  expect(explore(search, { runs: 1 }).found).toBeNull();
});
