/** In a light walk, other events can come before the end of a write. */
import { expect } from 'vitest';
import type { AnyMessage, Invariant, Monitor, Protocol } from '../../sim/engine/index.ts';
import { subject } from '../../sim/load/run/index.ts';
import { searchFor } from '../../sim/pipeline/index.ts';
import { explore } from '../../sim/search/index.ts';
import { slow } from '../helpers/slow.ts';

interface State {
  header: number;
  body: number;
  /** It has found a header without its body on the disk. */
  isTorn: boolean;
}

const SEEDS = [1, 2, 3, 4, 5, 6, 7, 8];

const monitor: Monitor = {
  afterEvent: ({ nodes }, node) =>
    (nodes[node]?.state as State | null)?.isTorn ? { message: 'torn', facts: [] } : null,
  fork: () => monitor,
};
const invariants: Invariant[] = [
  { id: 'record/whole', title: 'whole', source: 'none', create: () => monitor },
];

/** The seeds that fail, if each node writes one field and then the other. */
function failingSeeds(first: 'header' | 'body', second: 'header' | 'body'): number[] {
  const protocol: Protocol<State, AnyMessage, 'write', object> = {
    name: 'record',
    paper: 'none',
    durable: ['header', 'body'],
    start(durable, _options, effects) {
      const { header = 0, body = 0 } = durable ?? {};
      effects.setTimer('write', 1, 100);
      return { header, body, isTorn: header > body };
    },
    onMessage: {},
    onTimer: {
      write(state, effects) {
        state[first] = 1;
        effects.persist({ barrier: false });
      },
    },
    onPersisted(state, _token, effects) {
      if (state[second] === 1) return;
      state[second] = 1;
      effects.persist();
    },
    onRequest() {},
    observe: () => {
      return {
        role: 'node',
        epoch: 0,
        leads: false,
        leader: null,
        decided: 0,
        applied: 0,
        log: null,
      };
    },
  };
  const scenario = { protocol: './record.ts', cluster_config: { nodes: 3 } };
  const tested = subject(scenario, { protocol, invariants });
  return SEEDS.filter(
    (seed) => explore(searchFor({ subject: tested, seed: String(seed) }), { runs: 100 }).found,
  );
}

slow('every search finds a crash between two writes, although most worlds sync at once', () => {
  expect(failingSeeds('header', 'body')).toEqual(SEEDS);
  expect(failingSeeds('body', 'header')).toEqual([]);
});
