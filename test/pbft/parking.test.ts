/** A faulty primary gives a request a later number, and fills the gap with empty batches. */
import { describe, expect } from 'vitest';
import { digestOf } from '../../protocols/pbft/digest.ts';
import type { Pbft } from '../../protocols/pbft/index.ts';
import type { Batch, PbftEffects, SignedRequest } from '../../protocols/pbft/messages.ts';
import { mutatedPbft } from '../../protocols/pbft/mutants/index.ts';
import { SERVED } from '../../protocols/pbft/mutants/mutant.ts';
import { signOrder } from '../../protocols/pbft/signatures.ts';
import type { PbftState } from '../../protocols/pbft/state.ts';
import { run, timed, World } from '../../sim/engine/index.ts';
import { subject } from '../../sim/load/run/subject.ts';
import { runText } from '../helpers/scenario-run.ts';
import { slow } from '../helpers/slow.ts';

const PARKED = 'pbft-parked-request-restarts-timer';
const AHEAD = 32;
const BACKUPS = ['n2', 'n3', 'n4'];
/** Eight numbers take just under the timeout of 250 ms. */
const FAST_MS = 28;
const SLOW_MS = 200;

type Park = (sequence: number, batch: Batch, effects: PbftEffects) => void;

function order(sequence: number, batch: Batch, effects: PbftEffects, to = BACKUPS): void {
  const header = signOrder({ view: 0, sequence, digest: digestOf(batch) }, effects);
  for (const node of to) effects.send(node, { type: 'PrePrepare', ...header, batch });
}

/** Each backup sees the request at another number, so it is never prepared. */
const pretend: Park = (sequence, batch, effects) =>
  BACKUPS.forEach((node, i) => order(sequence - i, batch, effects, [node]));

/** n1 only queues what the backups relay, so that it parks the request for which they wait. */
function withParkingPrimary(right: Pbft, paceMs: number, park: Park = order): Pbft {
  const isFaulty = ({ self }: PbftState): boolean => self === 'n1';
  const hold = (state: PbftState, request: SignedRequest): void => {
    if ((state.assigned[request.client] ?? -1) >= request.sequence) return;
    state.assigned[request.client] = request.sequence;
    state.waiting = [...state.waiting, request];
  };
  const orderNext = (state: PbftState, effects: PbftEffects): void => {
    const place = state.lastAssigned % AHEAD;
    if (place === 0 && state.waiting.length === 0) return;
    if (place === 0) {
      park(state.lastAssigned + AHEAD, state.waiting.slice(0, 1), effects);
      state.waiting = state.waiting.slice(1);
    }
    order(++state.lastAssigned, [], effects);
    if (place === AHEAD - 2) state.lastAssigned++;
  };
  const ofBackups = Object.entries(right.onMessage).map(([type, handle]) => [
    type,
    (state: PbftState, from: string, message: never, effects: PbftEffects) => {
      if (!isFaulty(state)) handle(state, from, message, effects);
    },
  ]);
  return {
    ...right,
    start(durable, options, effects) {
      if (effects.self === 'n1') effects.setTimer('status', paceMs, paceMs);
      return right.start(durable, options, effects);
    },
    onRequest(state, request, effects) {
      if (!isFaulty(state)) right.onRequest(state, request, effects);
    },
    onMessage: {
      ...(Object.fromEntries(ofBackups) as Pbft['onMessage']),
      Request(state, from, message, effects) {
        if (isFaulty(state)) hold(state, message.request);
        else right.onMessage.Request(state, from, message, effects);
      },
    },
    onTimer: {
      ...right.onTimer,
      status(state, effects, key) {
        if (!isFaulty(state)) return right.onTimer.status(state, effects, key);
        orderNext(state, effects);
        return effects.setTimer('status', paceMs, paceMs);
      },
    },
  };
}

function played(protocol: Pbft, clients: number, duration: string): World {
  const scenario = {
    protocol: './parking.ts',
    options: { checkpoint_interval: 64 },
    cluster_config: { nodes: 4 },
    network_assumptions: { byzantine: ['n1'], latency_ms: 1, shape: 'fixed' as const },
    // This only marks n1 as faulty.
    faults: [{ at: '0s', byzantine: 'n1', behaviours: ['delay' as const], probability: 0 }],
    workload: { clients },
    retry: { attempt_timeout_ms: 300, max_attempts: 1000 },
    invariants: [SERVED],
    duration,
  };
  const { world: config, limits } = subject(scenario, { protocol }).prepare('1');
  const world = new World(config, timed);
  run(world, limits);
  return world;
}

const backupsOf = ({ nodes }: World) => nodes.slice(1).map(({ state }) => state as PbftState);
const viewsOf = (world: World) => backupsOf(world).map(({ view }) => view);
const right = mutatedPbft([]);
const earlier = mutatedPbft([PARKED]);

describe('a primary that parks requests (seed 1)', () => {
  slow('is replaced if it is slower than a replica that catches up', () => {
    const world = played(withParkingPrimary(right, SLOW_MS), 3, '1200ms');
    expect([world.violation, viewsOf(world)]).toEqual([null, [1, 1, 1]]);
  });

  slow('is reported if the backups keep it', () => {
    const world = played(withParkingPrimary(earlier, SLOW_MS), 6, '30s');
    expect([world.violation?.invariant, viewsOf(world)]).toEqual([SERVED, [0, 0, 0]]);
  });

  slow('is replaced if it is fast, but the backups cannot prepare the request', () => {
    expect(viewsOf(played(withParkingPrimary(right, FAST_MS, pretend), 1, '1s'))).toEqual([
      1, 1, 1,
    ]);
    expect(viewsOf(played(withParkingPrimary(earlier, FAST_MS, pretend), 1, '1s'))).toEqual([
      0, 0, 0,
    ]);
  });

  slow('stays if it is fast, and the check allows its turn for each client', () => {
    const clients = 24;
    const world = played(withParkingPrimary(right, FAST_MS), clients, '20s');
    expect([world.violation, viewsOf(world)]).toEqual([null, [0, 0, 0]]);
    // After 80 timeouts, the last client still waits. With one for each client, it would have 68.
    const served = (backupsOf(world)[0]?.lastExecuted ?? 0) / AHEAD;
    expect(served).toBeGreaterThan(20);
    expect(served).toBeLessThan(clients);
  });
});

describe('a backup that catches up while other clients keep asking', () => {
  const catchingUp = `
protocol: pbft
options: { checkpoint_interval: 128, max_batch: 1, status_ms: 200 }
cluster_config: { nodes: 4 }
workload: { clients: 40, arrivals: { kind: closed, pause_min: 1500ms, pause_max: 2500ms } }
faults: [{ at: 2s, crash: n4, for: 1500ms }]
duration: 5s`;

  slow.each(['1', '2'])('stays in its view (seed %s)', (seed) => {
    expect(viewsOf(runText(catchingUp, seed))).toEqual([0, 0, 0]);
  });
});
