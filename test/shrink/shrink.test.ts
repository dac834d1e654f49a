/** Shrinking: what it keeps and removes, verified by independent replays. */
import { describe, expect, test } from 'vitest';
import { figure3 } from '../../protocols/raft/invariants/index.ts';
import { run, timed, World, type Monitor, type Violation } from '../../sim/engine/index.ts';
import { Plan } from '../../sim/faults/index.ts';
import { isSameKind, shrink, type Shrunk } from '../../sim/shrink/steps/index.ts';
import type { ShrinkRequest } from '../../sim/shrink/steps/index.ts';
import { followSteps, joinParts, readTrace, Recorder, stepOf } from '../../sim/trace/index.ts';
import type { Step } from '../../sim/trace/index.ts';
import { slow } from '../helpers/slow.ts';
import { raftWorld } from '../helpers/worlds/raft.ts';
import { survivable } from '../helpers/survivable-faults.ts';
import { requestFor, violatingRun } from './runs.ts';

/** Mutants of elections, replication and commitment; the first seed from which a walk violates. */
const runs: readonly (readonly [string, number])[] = [
  ['stale-vote-reply', 1],
  ['truncate-on-stale-ae', 5],
  ['prev-index-only', 1],
  ['append-without-conflict-check', 1],
  ['match-regress', 3],
  ['commit-mode-not-median', 2],
  ['commit-beyond-last-new', 1],
];

const shrinks = runs.map(([id, from]) => {
  const request = violatingRun(id, { from });
  return { id, from, request, shrunk: shrinkOrFail(request) };
});

describe.each(shrinks)('a run of $id, found from seed $from on', ({ request, shrunk }) => {
  test('violates the same invariant with the same kind of witness, at its last step', () => {
    const violation = follow(request, shrunk, shrunk.steps);
    expect(violation).toEqual(shrunk.violation);
    expect(isSameKind(shrunk.violation, request.violation)).toBe(true);
    expect(violation?.event).toBe(shrunk.steps.length - 1);
  });

  test('is never longer than it was', () => {
    expect(shrunk.steps.length).toBeLessThanOrEqual(request.steps.length);
    expect(shrunk.before).toBe(request.steps.length);
  });

  test('needs each of its steps', () => {
    expect(shrunk.isMinimal).toBe(true);
    for (let i = 0; i < shrunk.steps.length; i++) {
      const violation = follow(request, shrunk, shrunk.steps.toSpliced(i, 1));
      expect(violation !== null && isSameKind(violation, request.violation)).toBe(false);
    }
  });

  test('cannot be shrunk any further', () => {
    const { variant, steps } = shrunk;
    const again = shrinkOrFail({ ...request, variant, steps });
    expect(again.steps).toEqual(shrunk.steps);
  });

  slow('is shrunk to the same steps every time, at the same cost', () => {
    expect(shrink(request)).toEqual(shrunk);
  });
});

describe('a shrink', () => {
  const request = violatingRun('prev-index-only', { from: 1 });

  slow('that is interrupted keeps the best so far, and says that more could go', () => {
    let last = request.steps.length;
    for (const asked of [1, 5, 20, 60, 150]) {
      let count = 0;
      const shrunk = shrinkOrFail({ ...request, interrupted: () => ++count > asked });
      expect(follow(request, shrunk, shrunk.steps)?.invariant).toBe(request.violation.invariant);
      expect(shrunk.steps.length).toBeLessThanOrEqual(last);
      expect(shrunk.isMinimal).toBe(false);
      last = shrunk.steps.length;
    }
    expect(last).toBeLessThan(request.steps.length / 2);
  });

  test('stops when its budget is used up, at most one candidate later', () => {
    const shrunk = shrinkOrFail({ ...request, budget: 500 });
    expect(shrunk.isMinimal).toBe(false);
    expect(shrunk.events).toBeLessThan(500 + 2 * request.steps.length);
  });

  test('reports its progress: never more events than before', () => {
    const lengths: number[] = [];
    const shrunk = shrinkOrFail({ ...request, onProgress: ({ now }) => void lengths.push(now) });
    expect(lengths.length).toBeGreaterThan(3);
    expect(lengths).toEqual(lengths.toSorted((a, b) => b - a));
    expect(lengths.at(-1)).toBe(shrunk.steps.length);
  });

  test('refuses steps that do not lead to the violation', () => {
    const { steps } = request;
    expect(shrink({ ...request, steps: steps.slice(0, steps.length - 1) })).toBeNull();
    const other = { ...request.violation, invariant: 'raft/leader-append-only' };
    expect(shrink({ ...request, violation: other })).toBeNull();
  });

  slow('tries no fault that its request forbids', () => {
    const hasRequest = ({ steps }: Shrunk) => steps.some(({ fault }) => fault?.kind === 'request');
    // The shrinker makes these faults itself, in place of clients.
    const withRequests = shrinks.filter(({ shrunk }) => hasRequest(shrunk));
    expect(withRequests.length).toBeGreaterThan(0);
    for (const { request: one } of withRequests) {
      const shrunk = shrinkOrFail({ ...one, allows: ({ kind }) => kind !== 'request' });
      expect(hasRequest(shrunk)).toBe(false);
      expect(follow(one, shrunk, shrunk.steps)).toEqual(shrunk.violation);
    }
  });

  test('replaces clients that wait and retry with their requests', () => {
    const { variant, steps } = shrinkOrFail(request);
    expect(variant.clients).toBe(0);
    expect(steps.filter(({ identity }) => /^c\d/.test(identity))).toEqual([]);
  });

  slow('brings a run of more than 1,000 events with four servers down to fewer than 20', () => {
    const weights = { deliver: 10, client: 2, election: 0.05, timer: 0.5, crash: 0 };
    const long = violatingRun(
      'commit-mode-not-median',
      { from: 20, atLeast: 1000, maxEvents: 3000, weights },
      { nodes: 4, clients: 4 },
    );
    expect(long.steps.length).toBeGreaterThan(1000);
    expect(shrinkOrFail(long).steps.length).toBeLessThan(22);
  });

  slow('replaces elections by a heartbeat that does the same', () => {
    const weights = { deliver: 10, client: 2, election: 0.7, timer: 0.5, crash: 0 };
    const long = violatingRun(
      'vote-cleared-same-term',
      { from: 9160, atLeast: 1000, maxEvents: 3000, weights },
      { nodes: 4, clients: 4, invariants: figure3 },
    );
    // With three servers there is a shorter way without.
    const makeWorld: typeof long.makeWorld = (variant, observer) =>
      variant.nodes === 4 ? long.makeWorld(variant, observer) : null;
    const { steps, passes } = shrinkOrFail({ ...long, makeWorld });
    expect(steps.length).toBe(13);
    expect(passes.map(({ name }) => name)).toContain('detours');
    expect(steps.map(({ label }) => label)).toContainEqual(expect.stringMatching(/heartbeat$/));
  });

  slow('leaves out servers that are not needed, unless their number is to stay', () => {
    const five = violatingRun('stale-vote-reply', { from: 1 }, { nodes: 5 });
    const { variant, steps } = shrinkOrFail(five);
    expect(variant.nodes).toBe(3);
    const makeWorld: typeof five.makeWorld = (wanted, observer) =>
      wanted.nodes === 5 ? five.makeWorld(wanted, observer) : null;
    const large = shrinkOrFail({ ...five, makeWorld });
    expect(large.variant.nodes).toBe(5);
    expect(large.steps.length).toBeGreaterThan(steps.length);
  });
});

describe('a violation that came from randomness and timing', () => {
  slow('a timed run of thousands of events under random faults comes down to a dozen', () => {
    const wanted = {
      seed: 't12',
      mutants: ['commit-mode-not-median'],
      nodes: 5,
      clients: 3,
      network: { lossPpm: 20_000 },
    };
    const faults = survivable.map((fault) => ({
      fault,
      perSecondPpm: 150_000,
      leastUs: 100_000,
      mostUs: 1_500_000,
    }));
    const plan = () => new Plan({ faults, healAtUs: 8_000_000 });
    const parts: Uint8Array[] = [];
    const about = { engine: 'test', file: 'timed.yaml', text: '', mutants: wanted.mutants };
    const recorder = new Recorder(about, timed, (part) => parts.push(part));
    const { strategy } = recorder;
    const world = raftWorld({ ...wanted, director: plan(), observer: recorder, strategy });
    recorder.begin(world);
    recorder.finish(run(world, { untilUs: 10_000_000, maxEvents: 50_000 }).reason);

    const { trace } = readTrace(joinParts(parts));
    const steps = (trace?.events ?? []).map(stepOf);
    expect(steps.length).toBeGreaterThan(2000);
    const { config } = raftWorld({ ...wanted, director: plan() });
    const violation = world.violation as Violation;
    const shrunk = shrinkOrFail(requestFor(config, { steps, violation }));
    expect(shrunk.steps.length).toBeLessThan(15);
    expect(shrunk.variant).toEqual({ nodes: 3, clients: 0, weather: 'calm', instantDisk: true });
  });

  test('is kept without randomness, in a world that duplicates every message', () => {
    const wanted = { nodes: 4, network: { duplicatePpm: 300_000, lossPpm: 50_000 } };
    const walkOptions = { from: 57, maxEvents: 60, weights: { ...electing, crash: 0 } };
    const shrunk = shrinkOrFail(violatingRun('dup-vote-count', walkOptions, wanted));
    expect(shrunk.variant.weather).toBe('doubled');
    expect(shrunk.isMinimal).toBe(true);
    expect(shrunk.steps.length).toBeLessThan(14);
  });

  test('slow disks become instant if the bug does not involve them', () => {
    const wanted = { diskSyncUs: 500 };
    const shrunk = shrinkOrFail(violatingRun('match-regress', { from: 1 }, wanted));
    expect(shrunk.variant.instantDisk).toBe(true);
    expect(shrunk.steps.some(({ identity }) => identity.endsWith(' disk'))).toBe(false);
  });

  test('slow disks stay slow if the bug involves them', () => {
    const wanted = { diskSyncUs: 500 };
    const walkOptions = { from: 1226, maxEvents: 60, weights: electing };
    const shrunk = shrinkOrFail(violatingRun('vote-reply-before-fsync', walkOptions, wanted));
    expect(shrunk.variant.instantDisk).toBe(false);
    expect(shrunk.steps.length).toBe(10);
  });

  test('placeholders in faults are replaced by node names', () => {
    const config = raftWorld({ mutants: ['vote-not-persisted'], diskSyncUs: 0 }).config;
    const [crash, restart] = [
      { kind: 'crash', nodes: ['n2', 'n1'], limit: 2 },
      { kind: 'heal', what: 'all' },
    ];
    const names = ['n1 election', 'n3 election', 'n2<-n1 RequestVote', 'n1<-n2 RequestVoteReply'];
    const after = ['n2<-n3 RequestVote', 'n3<-n2 RequestVoteReply'];
    const faults = [crash, restart].map((fault) => ({ identity: `fault ${fault.kind}`, fault }));
    const identities = (list: readonly string[]): Step[] => list.map((identity) => ({ identity }));
    const steps = [...identities(names), ...faults, ...identities(after)];
    const world = new World(config, timed);
    followSteps(world, steps);
    const violation = world.violation as Violation;
    const shrunk = shrinkOrFail(requestFor(config, { steps, violation }));
    expect(shrunk.steps.flatMap(({ fault }) => fault ?? [])).toEqual([
      { kind: 'crash', nodes: ['n2'] },
      { kind: 'heal', what: 'all' },
    ]);
  });

  test('a violation that is seen only at the end is looked for there', () => {
    const config = raftWorld({ mutants: [], clients: 1, diskSyncUs: 0 }).config;
    const never = {
      ...config,
      invariants: [
        {
          id: 'test/no-second-term',
          title: 'no node is in term 2 when the run ends',
          source: 'this test',
          create: () => atStop,
        },
      ],
    };
    const steps = ['n1 election', 'n2 election', 'n3 election', 'n2 election', 'n1 election'].map(
      (identity) => ({ identity }),
    );
    const settle = (world: World) => world.finish();
    const world = new World(never, timed);
    followSteps(world, steps);
    const violation = settle(world) as Violation;
    const shrunk = shrinkOrFail({ ...requestFor(never, { steps, violation }), settle });
    expect(shrunk.steps.map(({ identity }) => identity)).toEqual(['n1 election', 'n1 election']);
  });
});

test('a fault that would come too soon keeps its time', () => {
  const late: Monitor = {
    afterEvent: ({ now, nodes }) =>
      now >= 1_000_000 && nodes[0]?.status !== 'up' ? { message: 'n1 is down', facts: [] } : null,
    fork: () => late,
  };
  const invariant = {
    id: 'test/up-after-a-second',
    title: 'n1 is up after a second',
    source: 'this test',
    create: () => late,
  };
  const { config } = raftWorld({ mutants: [], diskSyncUs: 0 });
  const judged = { ...config, invariants: [invariant] };
  const fault = { kind: 'crash', nodes: ['n1'] };
  const steps = [{ identity: 'n2 election' }, { identity: 'fault crash', fault, at: 1_000_000 }];
  const world = new World(judged, timed);
  followSteps(world, steps);
  const request = requestFor(judged, { steps, violation: world.violation as Violation });
  const shrunk = shrinkOrFail(request);
  expect(shrunk.steps.map(({ at }) => at)).toEqual([1_000_000]);
  expect(follow(request, shrunk, shrunk.steps)).toEqual(shrunk.violation);
});

const electing = { deliver: 6, client: 0, election: 1, timer: 0, crash: 0.6 };

/** Reports when a run stops whether any node is in term 2. */
const atStop: Monitor = {
  afterEvent: () => null,
  atStop: ({ nodes }) => {
    const late = nodes.some(({ state }) => (state as { currentTerm: number }).currentTerm >= 2);
    return late ? { message: 'a node is in term 2', facts: [] } : null;
  },
  fork: () => atStop,
};

function shrinkOrFail(request: ShrinkRequest): Shrunk {
  const shrunk = shrink(request);
  if (shrunk === null) throw new Error('the steps do not lead to the violation');
  return shrunk;
}

/** What the lenient replay of these steps violates in a world like that of the result. */
function follow(
  { makeWorld }: ShrinkRequest,
  { variant }: Shrunk,
  steps: readonly Step[],
): Violation | null {
  const world = makeWorld(variant) as World;
  followSteps(world, steps);
  return world.violation;
}
