/** Runs that tempt Raft to give a wrong answer, or a check to accuse a correct Raft. */
import { describe, expect, test } from 'vitest';
import type { ClientState } from '../../protocols/common/client.ts';
import { resolvedOptions } from '../../protocols/raft/entry-options.ts';
import { driftBoundPpm } from '../../protocols/raft/options.ts';
import { raftEntry } from '../../protocols/raft/entry.ts';
import { scriptScenario } from '../../sim/load/registry/mutant-scenarios.ts';
import { subject, type SubjectInput } from '../../sim/load/run/index.ts';
import { USUAL_FACTS } from '../../sim/scenario/prepare/facts.ts';
import { runScenario } from '../../sim/trace/run-scenario.ts';
import { slow } from '../helpers/slow.ts';
import { onlyListed } from '../helpers/only-listed.ts';

function violated(scenario: object, seed = '1'): string | null {
  const input = { protocol: 'raft', cluster_config: { nodes: 3 }, ...scenario } as SubjectInput;
  const run = runScenario(subject(onlyListed(input)).prepare(seed));
  expect(run.script).toBeNull();
  return run.violation?.invariant ?? null;
}

/** The first seed with which the mutant serves a stale read must pass without the mutant. */
function expectStaleReadOnlyWith(mutant: string, scenario: object): void {
  const seeds = ['1', '2', '3', '4', '5', '6', '7', '8'];
  const stale = seeds.find(
    (seed) => violated({ ...scenario, mutants: [mutant] }, seed) === 'history/linearizable',
  );
  expect(stale).toBeDefined();
  expect(violated(scenario, stale)).toBeNull();
}

const readers = {
  workload: { clients: 8, operations: { kind: 'register', reads: 0.97 } },
  retry: { attempt_timeout_ms: 60, max_delay_ms: 50, max_attempts: 100 },
};

function transfer(at: string, node: string, to: string): object {
  return { at, request: { node, type: 'transfer-leadership', to } };
}

describe('a refused heartbeat of an earlier term confirms no read', () => {
  for (const reads of ['read-index', 'lease', 'follower']) {
    slow(`with reads: ${reads}`, () => {
      expectStaleReadOnlyWith('read-counts-old-heartbeat', {
        ...readers,
        workload: { clients: 5, operations: { kind: 'register', reads: 0.95 } },
        options: { reads },
        duration: '7s',
        faults: [
          transfer('500ms', '{leader}', 'n1'),
          // These heartbeats arrive when n1 leads a later term, which has had fewer rounds.
          { at: '5s', delay: { median: '1s', shape: 'fixed', between: ['n1', 'n2'] }, for: '50ms' },
          transfer('5100ms', 'n1', 'n3'),
          transfer('5400ms', 'n3', 'n1'),
          { at: '6200ms', isolate: 'n1' },
        ],
      });
    });
  }
});

slow('a server with an empty disk renews no lease', () => {
  expectStaleReadOnlyWith('lease-outlives-empty-disk', {
    ...readers,
    options: { reads: 'lease', async_storage: true, election_timeout_ms: [1000, 1200] },
    network_assumptions: { latency_ms: 10, shape: 'fixed' },
    duration: '3s',
    schedule: [
      'isolate n3',
      'expire n1 election',
      'run 10ms',
      'heal partitions',
      // n3 has missed the election, so its first write is that of the no-op.
      { disk: { nodes: 'n3', problem: 'slow', by: '60s' } },
      'run 100ms',
      'partition n1 | n2',
      'run 1400ms',
      'crash n3',
      'partition n1 | n2 n3',
      'heal disks',
      'run 30ms',
      'restart n3',
      'expire n2 election',
    ],
  });
});

describe('the clock bound of a lease', () => {
  const long = { reads: 'lease', election_timeout_ms: [3000, 3100] };

  test('is a fifth of the minimum election timeout, unless it is stated', () => {
    const options = resolvedOptions(long, USUAL_FACTS);
    expect(options.clockBoundMs).toBe(600);
    expect(driftBoundPpm(options)).toBe(100_000);
    expect(resolvedOptions({ ...long, clock_bound_ms: 7 }, USUAL_FACTS).clockBoundMs).toBe(7);
  });

  slow('covers a drift of 9 % with long timeouts', () => {
    const arrivals = { kind: 'closed', pause_min: '100ms', pause_max: '150ms' };
    expectStaleReadOnlyWith('lease-bound-ignores-timeout', {
      ...readers,
      workload: { ...readers.workload, arrivals },
      options: long,
      duration: '11s',
      faults: [
        { at: '6s', 'clock-drift': { nodes: '{followers}', ppm: 90_000 } },
        { at: '6s', 'clock-drift': { nodes: '{leader}', ppm: -90_000 } },
        { at: '7s', isolate: '{leader}' },
      ],
    });
  });
});

test('a pre-vote may arrive while its sender stores an earlier vote', () => {
  const scenario = {
    options: { pre_vote: true },
    cluster_config: { nodes: 4 },
    network_assumptions: { latency_ms: 10, shape: 'fixed' },
    schedule: [
      'expire n1 election',
      'run 15ms',
      // The requests for votes in term 1 are late, so the next pre-votes overtake them.
      { delay: { median: '15ms', shape: 'fixed' } },
      'run 15ms',
      'heal messages',
      { disk: { nodes: ['n2', 'n3', 'n4'], problem: 'slow', by: '50ms' } },
      'expire n1 election',
      'run 40ms',
    ],
    after_schedule: 'stop',
  };
  expect(violated(scenario)).toBeNull();
});

describe.each(['raft', 'multi-paxos'])('time that a schedule of %s skips', (protocol) => {
  const crash = ['run until leader elected', 'run 50ms', 'crash {leader}', 'run 50ms'];
  const scenario = { protocol, duration: '9s', schedule: [...crash, 'skip 5s'] };

  test('does not count against the deadline of liveness', () => {
    expect(violated(scenario)).toBeNull();
  });

  test('does not count if the run ends with it', () => {
    expect(violated({ ...scenario, after_schedule: 'stop' })).toBeNull();
  });
});

test('a stall is still found after a schedule has skipped time', () => {
  const scenario = {
    options: { election_timeout_ms: [150, 150] },
    network_assumptions: { latency_ms: 10, shape: 'fixed' },
    duration: '9s',
    schedule: ['skip 5s'],
  };
  expect(violated(scenario)).toBe('raft/liveness');
});

slow("sessions are lost if the leader's clock jumps beyond their window, as documented", () => {
  const jumping = (by: string, windowSeconds: number) => ({
    workload: { clients: 3, operations: 'append' },
    retry: { idempotency: { dedup_window_seconds: windowSeconds } },
    duration: '4s',
    faults: [
      transfer('500ms', '{leader}', 'n1'),
      { at: '1s', 'one-way': { from: 'n1', to: ['c1', 'c2', 'c3'] }, for: '200ms' },
      { at: '1300ms', 'clock-step': { nodes: 'n1', by }, for: '2s' },
    ],
  });
  expect(violated(jumping('6m', 300))).toMatch(/^history\//);
  expect(violated(jumping('6m', 600))).toBeNull();
});

describe('a learner does not block an election', () => {
  const scenario = (options: object) => ({
    options: { members: ['n1', 'n2', 'n3'], ...options },
    cluster_config: { nodes: 4 },
    network_assumptions: { latency_ms: 10, shape: 'fixed' },
    workload: { clients: 0 },
    duration: '4s',
    schedule: [
      'expire n2 election',
      'run 60ms',
      'request n2 change-membership learn=n4',
      'run 200ms',
      // Only n2 logs the promotion. Then n3 wins with the vote of n1, and reaches only n4.
      'isolate n2',
      'request n2 change-membership add=n4',
      'run 15ms',
      'expire n3 election',
      'run 15ms',
      'partition n1 | n3',
      'run 40ms',
      'crash n3',
      'heal partitions',
    ],
  });

  test.each([{}, { max_inflight: 2 }])('with the options %j', (options) => {
    const mutants = ['learner-outruns-voters'];
    expect(violated({ ...scenario(options), mutants })).toBe('raft/liveness');
    expect(violated(scenario(options))).toBeNull();
  });
});

slow('a candidate that has missed a change of members lets a new voter win', () => {
  const mutant = raftEntry.mutants.find(({ id }) => id === 'stale-candidate-outruns-voter');
  const stallsOfTen = (mutants: string[]): number => {
    const scenario = {
      cluster_config: { nodes: 4 },
      options: { members: ['n1', 'n2'] },
      disk: { sync_ms: 0 },
      schedule: [
        { 'clock-drift': { nodes: 'n2', ppm: 500_000 } },
        ...(mutant?.script?.steps ?? []),
      ],
      after_schedule: 'stop',
      mutants,
    };
    const seeds = Array.from({ length: 10 }, (_, i) => String(i + 1));
    return seeds.filter((seed) => violated(scenario, seed) !== null).length;
  };
  expect(stallsOfTen(['stale-candidate-outruns-voter'])).toBeGreaterThan(5);
  expect(stallsOfTen([])).toBe(0);
});

describe('a learner does not keep clients from the leader', () => {
  /** Whether every client has found its way to n3 or n4, one of which leads. */
  function servesAll(steps: string[], mutants: string[], seed: string): boolean {
    const input = {
      protocol: 'raft',
      cluster_config: { nodes: 4 },
      options: { members: ['n1', 'n3', 'n4'], check_quorum: true },
      network_assumptions: { latency_ms: 10, shape: 'fixed' },
      workload: { clients: 3, operations: 'register' },
      retry: { max_delay_ms: 50 },
      duration: '3s',
      // The right client would leave such a circle by itself.
      mutants: [...mutants, 'client-never-leaves'],
      schedule: [
        'expire n1 election',
        'run 100ms',
        'request n1 change-membership learn=n2',
        'run 300ms',
        ...steps,
      ],
    } as SubjectInput;
    const { world } = runScenario(subject(input).prepare(seed));
    return world.clients.every(({ state }) => (state as ClientState).target >= 2);
  }

  const removal = ['n2', 'n1'].flatMap((node) => [
    `request n1 change-membership remove=${node}`,
    'run 100ms',
  ]);
  const cases = { 'after its removal': removal, 'in a minority': ['partition n1 n2 | n3 n4'] };
  for (const [name, steps] of Object.entries(cases)) {
    slow(name, () => {
      const results = (mutants: string[]) =>
        ['1', '2', '3'].map((seed) => servesAll(steps, mutants, seed));
      expect(results(['learner-keeps-leader'])).toContain(false);
      expect(results([])).not.toContain(false);
    });
  }
});

slow('a follower that restarts without the newest term catches up', () => {
  const mutant = raftEntry.mutants.find(({ id }) => id === 'async-ack-before-term');
  // With the fix, the acknowledgement that the last step delivers is never sent.
  const steps = mutant?.script?.steps.slice(0, -1) ?? [];
  const scenario = {
    options: { async_storage: true, max_entries: 1 },
    cluster_config: { nodes: 5 },
    disk: { sync_ms: 1 },
    workload: { clients: 0 },
    invariants: ['raft/liveness'],
    duration: '8s',
    schedule: [...steps, 'crash n4', 'crash n5', 'request n1 put x 1'],
  };
  expect(violated({ ...scenario, mutants: ['async-ack-before-term'] })).toBe('raft/liveness');
  expect(violated(scenario)).toBeNull();
});

test('a server votes again one timeout after its clock was set back', () => {
  const scenario = {
    options: { reads: 'lease' },
    workload: { clients: 0 },
    duration: '6s',
    faults: [
      { at: '1s', 'clock-step': { nodes: '{followers}', by: '1m' }, for: '1s' },
      { at: '1900ms', crash: '{leader}' },
    ],
  };
  expect(violated({ ...scenario, mutants: ['vote-waits-for-clock'] })).toBe('raft/liveness');
  expect(violated(scenario)).toBeNull();
});

slow('a lease holds on clocks that read less than zero', () => {
  expectStaleReadOnlyWith('lease-ignores-negative-time', {
    options: { reads: 'lease' },
    network_assumptions: { latency_ms: 5, shape: 'fixed' },
    workload: { clients: 8, operations: { kind: 'register', reads: 0.9 } },
    retry: { attempt_timeout_ms: 30, max_delay_ms: 10, max_attempts: 100 },
    duration: '2s',
    schedule: [
      { 'clock-step': { nodes: ['n1', 'n2', 'n3'], by: '-1m' } },
      'expire n1 election',
      'run 1s',
      'partition n1 | n2 n3',
      'expire n2 election',
    ],
  });
});

slow('a server recovers from a torn write of its log and snapshot', () => {
  const scenario = {
    options: { snapshot_threshold: 1 },
    network_assumptions: { latency_ms: 10, shape: 'fixed' },
    workload: { clients: 0 },
    invariants: ['raft/liveness'],
    duration: '8s',
    schedule: [
      'expire n1 election',
      'run 100ms',
      'isolate n3',
      'request n1 put x 1',
      'run 30ms',
      // n3 gets a snapshot, and crashes while it writes that.
      { disk: { nodes: 'n3', problem: 'slow', by: '1s' } },
      'heal partitions',
      'run 140ms',
      { disk: { nodes: 'n3', problem: 'torn-write' } },
      'crash n3',
      'heal disks',
      'restart n3',
      'run 120ms',
      'crash n2',
      'request n1 put x 2',
    ],
  };
  // The seed decides which fields the torn write leaves old.
  const seeds = Array.from({ length: 16 }, (_, i) => `${i + 1}`);
  const results = (mutants: string[]) =>
    seeds.map((seed) => violated({ ...scenario, mutants }, seed));
  expect(results(['fields-tear-apart'])).toContain('raft/liveness');
  expect(new Set(results([]))).toEqual(new Set([null]));
});

slow("a server that is added again starts at 0 in the leader's table, among many nodes", () => {
  const rejoin = [
    'request n1 change-membership remove=n3',
    'run 30ms',
    'request n1 change-membership learn=n3',
    'run 300ms',
  ];
  const scenario = {
    options: { members: ['n1', 'n2', 'n3'] },
    cluster_config: { nodes: 200 },
    schedule: ['expire n1 election', 'run 500ms', ...rejoin, ...rejoin, ...rejoin, ...rejoin],
    after_schedule: 'stop',
  };
  for (const seed of ['1', '2', '3']) expect(violated(scenario, seed)).toBeNull();
});

test('a command named like a member of every object is no change of members', () => {
  const faults = [{ at: '1s', request: { node: '{leader}', type: 'toString' } }];
  expect(violated({ duration: '1200ms', faults })).toBeNull();
});

describe.each(raftEntry.mutants.filter((one) => one.script && one.violates[0] === 'raft/liveness'))(
  'the script of $id',
  (mutant) => {
    test('ends in a stall', () => {
      expect(violated({ ...scriptScenario(mutant) })).toBe('raft/liveness');
    });
  },
);

for (const window of [0, 8]) {
  slow(`with asynchronous writes and max_inflight: ${window}, traffic does not grow`, () => {
    const eventsIn = (duration: string) => {
      const input = {
        protocol: 'raft',
        cluster_config: { nodes: 3 },
        options: { async_storage: true, max_inflight: window },
        // Heartbeats overtake acknowledgements, and some entry is always being written.
        network_assumptions: { latency_ms: 2, shape: 'fixed' },
        disk: { sync_ms: 10 },
        workload: { clients: 10, arrivals: { kind: 'fixed-rate', per_second: 150 } },
        duration,
      } as SubjectInput;
      const run = runScenario(subject(input).prepare('1'));
      expect(run.violation).toBeNull();
      return run.events;
    };
    const [first, second, third] = [eventsIn('1s'), eventsIn('2s'), eventsIn('3s')];
    expect(third - second).toBeLessThan(1.1 * (second - first));
  });
}
