/** Bugs that show only while a write is in progress. */
import { expect, test } from 'vitest';
import type { AnyMessage, Invariant, Monitor, Protocol } from '../../sim/engine/index.ts';
import { subject } from '../../sim/load/run/index.ts';
import { searchFor, searchOf } from '../../sim/pipeline/index.ts';
import { explore, only, type Scope } from '../../sim/search/index.ts';
import { outage } from '../../sim/search/strategies/outage.ts';
import { runsToFind } from '../helpers/finds.ts';
import { slow } from '../helpers/slow.ts';

const THREE = { protocol: './writer.ts', cluster_config: { nodes: 3 } };
const SEEDS = [1, 2, 3, 4, 5, 6, 7, 8];

const plain = {
  name: 'writer',
  paper: 'none',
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

// oxlint-disable-next-line typescript/no-unnecessary-type-parameters -- each caller names its state
function never<State>(isWrong: (states: (State | null)[]) => boolean): Invariant[] {
  const monitor: Monitor = {
    afterEvent: ({ nodes }) =>
      isWrong(nodes.map(({ state }) => state as State | null))
        ? { message: 'wrong', facts: [] }
        : null,
    fork: () => monitor,
  };
  return [{ id: 'writer/right', title: 'right', source: 'none', create: () => monitor }];
}

interface Fields {
  header: number;
  body: number;
  /** It has found a header without its body on the disk. */
  isTorn: boolean;
}

/** The seeds that fail, if each node writes one field and then the other. */
function failingSeeds(first: 'header' | 'body', second: 'header' | 'body', runs: number): number[] {
  const protocol: Protocol<Fields, AnyMessage, 'write', object> = {
    ...plain,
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
  };
  const invariants = never<Fields>((states) => states.some((state) => state?.isTorn));
  const tested = subject(THREE, { protocol, invariants });
  return SEEDS.filter(
    (seed) => explore(searchFor({ subject: tested, seed: String(seed) }), { runs }).found,
  );
}

slow('every search finds a crash between two writes, although most worlds sync at once', () => {
  expect(failingSeeds('header', 'body', runsToFind(30))).toEqual(SEEDS);
  expect(failingSeeds('body', 'header', 100)).toEqual([]);
});

interface Announcer {
  value: number;
  isStored: boolean;
  hasHeard: boolean;
}

/** n1 writes a value, and tells n2 that it is stored. Events happen in the order of their times. */
function announces(awaitsWrite: boolean, scope: Partial<Scope> = {}) {
  const protocol: Protocol<Announcer, { type: 'Stored' }, 'write', object> = {
    ...plain,
    durable: ['value'],
    start(_durable, _options, effects) {
      if (effects.self === 'n1') effects.setTimer('write', 1, 100);
      return { value: 0, isStored: false, hasHeard: false };
    },
    onTimer: {
      write(state, effects) {
        state.value = 1;
        effects.persist({ barrier: false });
        if (!awaitsWrite) effects.send('n2', { type: 'Stored' });
      },
    },
    onPersisted(state, _token, effects) {
      state.isStored = true;
      if (awaitsWrite) effects.send('n2', { type: 'Stored' });
    },
    onMessage: { Stored: (state) => void (state.hasHeard = true) },
  };
  const invariants = never<Announcer>(([n1, n2]) => n2?.hasHeard === true && !n1?.isStored);
  const times = { disk: { sync_ms: 1 }, network_assumptions: { latency_ms: 10 }, duration: '20s' };
  const tested = subject({ ...THREE, ...times, bounds: { crashes: 0 } }, { protocol, invariants });
  return explore(searchOf(tested, { seed: '1', portfolio: only(outage), scope }), {
    runs: runsToFind(4),
  });
}

test('only a slow disk lets a message in time order overtake the write that it reports', () => {
  const faults = announces(false).found?.steps.flatMap(({ fault }) => fault ?? []);
  expect(faults).toMatchObject([{ kind: 'disk', problem: 'slow' }]);
  expect(announces(false, { drops: 0, duplicates: 0, partitions: 0 }).found).toBeNull();
  expect(announces(true).found).toBeNull();
});

/** n1 writes a page every millisecond, until it has `last`. In the end it must have 100. */
function backs(last: number) {
  const protocol: Protocol<{ pages: number }, AnyMessage, 'write', object> = {
    ...plain,
    durable: ['pages'],
    start(durable, _options, effects) {
      if (effects.self === 'n1') effects.setTimer('write', 1, 1);
      return { pages: durable?.pages ?? 0 };
    },
    onMessage: {},
    onTimer: {
      write(state, effects) {
        state.pages++;
        effects.persist();
        if (state.pages < last) effects.setTimer('write', 1, 1);
      },
    },
  };
  const monitor: Monitor = {
    afterEvent: () => null,
    atEnd({ nodes }) {
      const state = nodes[0]?.state as { pages: number } | null;
      return state !== null && state.pages < 100 ? { message: 'late', facts: [] } : null;
    },
    fork: () => monitor,
  };
  const invariants = [{ id: 'writer/done', title: 'done', source: 'none', create: () => monitor }];
  const tested = subject({ ...THREE, duration: '2s' }, { protocol, invariants });
  return explore(searchFor({ subject: tested, seed: '1' }), { runs: 60 });
}

slow('no slow disk uses up the time that a check at the end counts on (seed 1)', () => {
  expect(backs(100).found).toBeNull();
  expect(backs(50).found?.violation.invariant).toBe('writer/done');
});
