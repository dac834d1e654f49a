/** A small program as somebody wrote it for the released version: changed types break it. */
import { casRegister, check } from 'schism/history';
import type { History } from '../../sim/history/operation.ts';
import {
  defaultDisk,
  defaultNetwork,
  run,
  timed,
  World,
  type AnyProtocol,
  type Invariant,
  type Protocol,
  type WorldConfig,
} from 'schism/engine';

import { readTrace, Recorder } from 'schism/trace';

interface Flag {
  up: boolean;
}
type Down = { readonly type: 'Down' };

const flag: Protocol<Flag, Down, 'lower', null> = {
  name: 'flag',
  paper: 'a flag that goes down',
  durable: [],
  start(_durable, _options, effects) {
    effects.setTimer('lower', 10, 10);
    return { up: true };
  },
  onMessage: {
    Down(state) {
      state.up = false;
    },
  },
  onTimer: {
    lower(_state, effects) {
      for (const node of effects.nodes)
        if (node !== effects.self) effects.send(node, { type: 'Down' });
    },
  },
  onRequest() {},
  observe: ({ up }) => ({
    role: up ? 'up' : 'down',
    epoch: 0,
    leads: false,
    leader: null,
    decided: 0,
    applied: 0,
    log: null,
  }),
};

const neverDown: Invariant = {
  id: 'flag/never-down',
  title: 'the flag never goes down',
  source: 'an example',
  create: () => ({
    afterEvent({ nodes }, node) {
      const state = nodes[node]?.state as Flag | null;
      return state?.up === false ? { message: 'it is down', facts: [] } : null;
    },
    fork() {
      return this;
    },
  }),
};

const config: WorldConfig = {
  seed: '1',
  protocol: flag as unknown as AnyProtocol,
  options: null,
  nodes: 2,
  clients: null,
  network: defaultNetwork,
  disk: defaultDisk,
  invariants: [neverDown],
  performFault: (_world, action) => action,
  director: null,
  initialDurable: null,
  careful: false,
};

/** Records a run, reads its trace again, and judges a small history. */
export function program(): object {
  const parts: Uint8Array[] = [];
  const about = { engine: '0.1.0', file: 'flag.yaml', text: 'name: a flag', mutants: [] };
  const recorder = new Recorder(about, timed, (part) => parts.push(part));
  const world = new World(config, recorder.strategy, recorder);
  recorder.begin(world);
  const { reason, violation } = run(world, { untilUs: 1_000_000, maxEvents: 100 });
  recorder.finish(reason);
  const { trace, problem } = readTrace(Buffer.concat(parts));
  const asked = { client: 'c1', invokedAt: 1, completedAt: 2, outcome: 'ok' as const };
  const history: History = [
    { ...asked, input: { type: 'write', value: 1 }, output: null },
    { ...asked, input: { type: 'read' }, output: 2, invokedAt: 3, completedAt: 4 },
  ];
  return {
    verdict: check(history, casRegister(), { consistency: 'linearizable' }).verdict,
    violated: violation?.invariant,
    events: world.counters.events,
    trace: { format: trace?.header.format, events: trace?.events.length, problem },
  };
}
