/** Raft under random faults: the invariants hold, and runs are deterministic. */
import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { isJoint, type ConfigurationAt } from '../../protocols/raft/membership/configuration.ts';
import { raft } from '../../protocols/raft/index.ts';
import type { RaftMessage } from '../../protocols/raft/messages.ts';
import { optionsOf } from '../../protocols/raft/options.ts';
import type { RaftState } from '../../protocols/raft/state.ts';
import {
  EventKind,
  fingerprintText,
  run,
  type Observer,
  type World,
} from '../../sim/engine/index.ts';
import { Plan, type PlannedFault } from '../../sim/faults/index.ts';
import { Digest } from '../../sim/trace/index.ts';
import { amount } from '../helpers/amount.ts';
import { raftWorld, type RaftWorld } from '../helpers/worlds/raft.ts';
import { survivable } from '../helpers/survivable-faults.ts';
import { soakedRaft, raft as soak } from '../soak/raft.ts';
import { alarmsOf } from '../soak/soak.ts';
import { slow } from '../helpers/slow.ts';

const SEED = 20260117;
/** In microseconds: faults occur until FAULTY, and the network is healthy until END. */
const FAULTY = 8_000_000;
const END = 12_000_000;
/** Random events that clean Raft survives here; `npm run soak -- raft` runs many more. */
const EVENTS_IN_CI = 100_000;
const PLANS = amount(12, 120);

const planned = fc
  .record({
    fault: fc.constantFrom(...survivable),
    perSecondPpm: fc.integer({ min: 50_000, max: 900_000 }),
    leastUs: fc.integer({ min: 50_000, max: 500_000 }),
    span: fc.integer({ min: 0, max: 2_000_000 }),
  })
  .map(({ span, ...rest }): PlannedFault => ({ ...rest, mostUs: rest.leastUs + span }));

const cases = fc.record({
  seed: fc.integer({ min: 0, max: 0xffff }).map((seed) => `faulty-${seed}`),
  nodes: fc.constantFrom(3, 4, 5),
  preVote: fc.boolean(),
  checkQuorum: fc.boolean(),
  snapshotThreshold: fc.constantFrom(0, 5, 40),
  maxEntriesPerAppend: fc.constantFrom(1, 3, 64),
  maxInflight: fc.constantFrom(0, 1, 4),
  asyncStorage: fc.boolean(),
  applyMs: fc.constantFrom(0, 0, 30),
  faults: fc.uniqueArray(planned, {
    minLength: 1,
    maxLength: 6,
    size: 'max',
    selector: ({ fault }) => JSON.stringify(fault),
  }),
});

type Case = typeof cases extends fc.Arbitrary<infer Value> ? Value : never;

function worldOf(value: Case, extra: Partial<RaftWorld> = {}): World {
  const { seed, nodes, faults, preVote, checkQuorum, snapshotThreshold } = value;
  const { maxEntriesPerAppend, maxInflight, asyncStorage, applyMs } = value;
  return raftWorld({
    seed,
    nodes,
    clients: 2,
    options: {
      preVote,
      checkQuorum,
      snapshotThreshold,
      maxEntriesPerAppend,
      maxInflight,
      asyncStorage,
      applyMs,
      snapshotChunkSize: 200,
    },
    network: { latencyUs: 5_000 },
    director: new Plan({ faults, healAtUs: FAULTY }),
    ...extra,
  });
}

const limits = { untilUs: END, maxEvents: 200_000 };

/** Records which of Raft's features a run exercises. */
function whatHappens(seen: Set<string>): Observer {
  const noteIf = (happens: boolean, what: string) => happens && seen.add(what);
  return {
    afterEvent({ nodes }, { event }) {
      if (event.kind === EventKind.message) seen.add((event.payload as RaftMessage).type);
      const state = nodes[event.actor]?.state as RaftState | null | undefined;
      if (!state) return;
      const { configuration } = state.configurations.at(-1) as ConfigurationAt;
      noteIf(isJoint(configuration), 'joint');
      noteIf(configuration.learners.length > 0, 'learners');
      const servers = Object.values(state.progress);
      noteIf(
        servers.some(({ flow }) => (flow?.inflight.length ?? 0) > 1),
        'window',
      );
      noteIf(
        servers.some(({ snapshot }) => (snapshot?.offset ?? 0) > 0),
        'snapshot in pieces',
      );
      noteIf(optionsOf(state).reads === 'lease' && !!state.reading?.confirmedAtMs, 'lease');
    },
    onFault({ kind, nodes }) {
      noteIf(kind === 'disk' && nodes !== undefined, 'disk');
      noteIf(kind === 'clock-drift', 'clocks');
    },
  };
}

describe('Raft under random fault plans', () => {
  slow('keeps every invariant, liveness after the last fault included', () => {
    let events = 0;
    fc.assert(
      fc.property(cases, (value) => {
        const world = worldOf(value);
        const { violation } = run(world, limits);
        events += world.counters.events;
        expect(violation).toBeNull();
      }),
      { seed: SEED, numRuns: PLANS },
    );
    expect(events).toBeGreaterThan(1000 * PLANS);
  });

  slow('gives equal hashes and equal worlds for equal seeds', () => {
    fc.assert(
      fc.property(cases, (value) => {
        const [first, second] = [new Digest(), new Digest()];
        const one = worldOf(value, { observer: first });
        const two = worldOf(value, { observer: second });
        run(one, limits);
        run(two, limits);
        expect(second.value).toBe(first.value);
        expect(fingerprintText(two)).toBe(fingerprintText(one));
      }),
      { seed: SEED, numRuns: amount(3, 15) },
    );
  });

  test('gives different hashes for different seeds', () => {
    const hashes = ['a', 'b', 'c', 'd'].map((seed) => {
      const observer = new Digest();
      run(raftWorld({ seed, clients: 1, observer }), { untilUs: 2_000_000, maxEvents: 10_000 });
      return observer.value;
    });
    expect(new Set(hashes).size).toBe(4);
  });

  slow('a fork behaves like its parent and does not influence it', () => {
    fc.assert(
      fc.property(cases, fc.integer({ min: 1, max: 6000 }), (value, forkAt) => {
        const undisturbed = worldOf(value);
        run(undisturbed, limits);
        const parent = worldOf(value);
        run(parent, { untilUs: END, maxEvents: forkAt });
        const fork = parent.fork();
        const before = fingerprintText(parent);
        const rest = { untilUs: END, maxEvents: limits.maxEvents - parent.counters.events };
        run(fork, rest);
        expect(fingerprintText(parent)).toBe(before);
        run(parent, rest);
        expect(fingerprintText(fork)).toBe(fingerprintText(undisturbed));
        expect(fingerprintText(parent)).toBe(fingerprintText(undisturbed));
      }),
      { seed: SEED, numRuns: amount(4, 25) },
    );
  });

  slow(`violates nothing in ${EVENTS_IN_CI} random events with all features on`, () => {
    return expect(alarmsOf(soak, EVENTS_IN_CI)).resolves.toEqual([]);
  });

  slow('four of these runs together exercise every feature', () => {
    const seen = new Set<string>();
    for (const index of [0, 2, 4, 6]) {
      run(soakedRaft(index, whatHappens(seen)), { untilUs: 25_000_000, maxEvents: 1_000_000 });
    }
    const messages = Object.keys(raft().onMessage);
    const others = ['joint', 'learners', 'window', 'lease', 'snapshot in pieces', 'disk', 'clocks'];
    expect([...seen].toSorted()).toEqual([...messages, ...others].toSorted());
  });
});
