/** A failure detector that is right only while heartbeats are on time: n1 watches the others. */
import type { Invariant, Monitor, Protocol } from '../../sim/engine/index.ts';

type State = { suspect: string | null };

export const protocol: Protocol<State, { type: 'Beat' }, 'beat' | 'n2' | 'n3', object> = {
  name: 'detector',
  paper: 'an example',
  durable: [],
  start(_durable, _options, effects) {
    if (effects.self !== 'n1') effects.setTimer('beat', 40, 50);
    return { suspect: null };
  },
  onMessage: { Beat: (_state, from, _beat, effects) => effects.setTimer(from as 'n2', 200, 200) },
  onTimer: {
    beat(_state, effects) {
      effects.send('n1', { type: 'Beat' });
      effects.setTimer('beat', 40, 50);
    },
    n2: (state) => void (state.suspect = 'n2'),
    n3: (state) => void (state.suspect = 'n3'),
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
  afterEvent({ nodes }) {
    const suspect = (nodes[0]?.state as State | null)?.suspect ?? null;
    return suspect === null ? null : { message: `${suspect} is suspected`, facts: [] };
  },
  fork: () => monitor,
};

export const invariants: Invariant[] = [
  {
    id: 'detector/accurate',
    title: 'no node is suspected',
    source: 'an example',
    create: () => monitor,
  },
];
