/** A log that n1 always leads. It decides an entry once `followers` other nodes hold it. */
import type { Protocol } from '../../sim/engine/index.ts';

interface State {
  readonly self: string;
  readonly followers: number;
  readonly held: Record<string, number>;
  length: number;
  decided: number;
}

type Message =
  | { readonly type: 'Append'; readonly length: number }
  | { readonly type: 'Held'; readonly length: number };

export const defaultOptions = { followers: 1 };

export const protocol: Protocol<State, Message, 'beat', typeof defaultOptions> = {
  name: 'fixed-leader',
  paper: 'an example',
  durable: ['length'],
  start(durable, { followers }, effects) {
    if (effects.self === 'n1') effects.setTimer('beat', 200, 300);
    return { self: effects.self, followers, held: {}, length: 0, decided: 0, ...durable };
  },
  onRequest(state, _request, effects) {
    if (state.self !== 'n1') return;
    state.length++;
    effects.persist();
  },
  onMessage: {
    Append(_state, from, { length }, effects) {
      effects.send(from, { type: 'Held', length });
    },
    Held(state, from, { length }) {
      state.held[from] = Math.max(state.held[from] ?? 0, length);
      const holders = Object.values(state.held).filter((held) => held >= length);
      if (holders.length >= state.followers) state.decided = Math.max(state.decided, length);
    },
  },
  onTimer: {
    beat({ length }, effects) {
      for (const node of effects.nodes.slice(1)) effects.send(node, { type: 'Append', length });
      effects.setTimer('beat', 200, 300);
    },
  },
  observe: ({ self, length, decided }) => ({
    role: self === 'n1' ? 'leader' : 'follower',
    epoch: 1,
    leads: self === 'n1',
    leader: 'n1',
    eligible: ['n1'],
    decided,
    applied: decided,
    log: { firstIndex: 1, lastIndex: length, termAt: () => 1, commandAt: () => null },
  }),
};
