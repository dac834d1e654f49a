/** Each corrected bug does its harm with its mutant, and none without it. */
import { describe, expect, test } from 'vitest';
import { fetchedFromLiar } from '../../protocols/pbft/mutants/corrected.ts';
import { committed, executedWithoutN3, prepared } from '../../protocols/pbft/mutants/mutant.ts';
import { LIVE, SERVED, VALIDITY } from '../../protocols/pbft/mutants/mutant.ts';
import { mutants, scriptScenario } from '../../sim/load/registry/index.ts';
import type { MutantEntry } from '../../sim/scenario/index.ts';
import { runText } from '../helpers/scenario-run.ts';
import { slow } from '../helpers/slow.ts';

const four = { protocol: 'pbft', cluster_config: { nodes: 4 } };

/** A script cannot say how clients retry. */
const withoutRetries: Record<string, object> = {
  'pbft-client-asks-only-primary': {
    ...four,
    workload: { clients: 1 },
    retry: { max_attempts: 1 },
    faults: [{ at: '100ms', crash: 'n1' }],
    invariants: [SERVED],
    options: { view_change_ms: 100 },
    duration: '10s',
  },
  // The primary orders one request in the time in which each client gives one up.
  'pbft-newer-request-queues-last': {
    ...four,
    network_assumptions: { latency_ms: 10, shape: 'fixed' },
    disk: { sync_ms: 0 },
    workload: {
      clients: 4,
      operations: { kind: 'register', reads: 0 },
      arrivals: { kind: 'closed', pause_min: '0ms', pause_max: '0ms' },
    },
    retry: { max_attempts: 1, attempt_timeout_ms: 30 },
    invariants: [SERVED],
    options: { max_batch: 1, max_in_progress: 1 },
    duration: '15s',
  },
};

function outcome(scenario: { seed?: unknown; [key: string]: unknown }): string | null {
  const seed = JSON.stringify(scenario.seed ?? 1);
  return runText(JSON.stringify(scenario), seed).violation?.invariant ?? null;
}

/** No script can make a primary park requests, so parking.test.ts has that witness. */
const scripted = mutants()
  .filter(({ protocol }) => protocol === 'pbft')
  .filter(({ sources }) => sources.some((source) => source.startsWith('Schism')))
  .map(({ id }) => id)
  .filter((id) => id !== 'pbft-parked-request-restarts-timer');

describe.each(scripted)('%s', (id) => {
  const mutant = mutants().find((one) => one.id === id) as MutantEntry;
  const witness = scriptScenario(mutant) ?? withoutRetries[mutant.id];

  slow('does its harm', () => {
    expect(outcome({ ...witness, mutants: [id] })).toBe(mutant.violates[0]);
  });

  slow('is corrected', () => {
    const invariants = [...new Set([SERVED, ...mutant.violates])];
    expect(outcome({ ...witness, mutants: [], invariants, expect: 'holds' })).toBeNull();
  });
});

slow('a replica does not follow a Byzantine node into a view that has no primary', () => {
  const halfView = {
    ...four,
    network_assumptions: { byzantine: ['n4'] },
    disk: { sync_ms: 0 },
    workload: { clients: 0 },
    options: { view_change_ms: 100 },
    schedule: [
      ...['n2', 'n4'].flatMap((node) => [`request ${node} put x 1`, `drop n1<-${node} Request`]),
      'fire n2 view-change',
      'fire n4 view-change',
      ...['n1', 'n3'].flatMap((node) => [
        { lie: { message: `${node}<-n4 ViewChange`, field: 'view', value: 0.5 } },
        `deliver ${node}<-n4 ViewChange`,
        `deliver ${node}<-n2 ViewChange`,
      ]),
      'crash n4',
    ],
    duration: '6s',
  };
  expect(outcome({ ...halfView, mutants: ['pbft-numbers-unchecked'] })).toBe(LIVE);
  expect(outcome(halfView)).toBeNull();
});

slow('a replica catches up although a signer of the checkpoint has told it another digest', () => {
  const twoDigests = {
    ...four,
    network_assumptions: { byzantine: ['n4'] },
    disk: { sync_ms: 0 },
    workload: { clients: 0 },
    options: { view_change_ms: 100, checkpoint_interval: 1, window: 1 },
    schedule: [
      'request n1 put x 1',
      'drop n3<-n1 PrePrepare',
      ...executedWithoutN3(1),
      { lie: { message: 'n3<-n4 Checkpoint', field: 'digest', value: '0' } },
      'deliver n3<-n4 Checkpoint',
      'isolate n3',
      'run 50ms',
      // Only the primary still waits for the second request.
      'request n1 put x 2',
      ...prepared(0, 'n1', 'n2', 'n4', 2),
      ...committed(0, 'n2', 'n1', 'n4', 2),
      'drop n1<-n4 Commit seq=2',
      'crash n4',
      'heal partitions',
    ],
    duration: '6s',
  };
  expect(outcome({ ...twoDigests, mutants: ['pbft-checkpoint-proof-shut-out'] })).toBe(LIVE);
  expect(outcome(twoDigests)).toBeNull();
});

slow('progress is tested if the last waiting replica catches up', () => {
  const mutant = mutants().find(({ id }) => id === 'pbft-idle-replica-misses-view') as MutantEntry;
  const scenario = { ...scriptScenario(mutant), mutants: [], expect: 'holds' };
  const world = runText(JSON.stringify(scenario), '1');
  world.finish();
  expect(world.unjudged).not.toContain(LIVE);
});

test('a read-only reply counts once, however many spans it has', () => {
  const span = { first: 0, last: 0 };
  const forged = {
    ...four,
    network_assumptions: { byzantine: ['n4'] },
    workload: { clients: 1, operations: { kind: 'register', reads: 1 } },
    options: { read_only: true },
    schedule: [
      'c1 invoke',
      'deliver n4<-c1 get',
      { lie: { message: 'c1<-n4 ok', field: 'response.value', value: 99 } },
      { lie: { message: 'c1<-n4 ok', field: 'response.span', value: [span, span, span] } },
      'deliver c1<-n4 ok',
    ],
    duration: '100ms',
  };
  expect(outcome(forged)).toBeNull();
});

describe('with authenticators, a fetched batch', () => {
  const damaged = {
    ...four,
    options: { authenticators: true },
    network_assumptions: { byzantine: ['n1'] },
    disk: { sync_ms: 0 },
    workload: { clients: 1, operations: { kind: 'register', reads: 0 } },
    schedule: [
      'c1 invoke',
      'deliver n1<-c1 put',
      ...fetchedFromLiar({ field: 'batch.0.signature', value: {} }),
    ],
    after_schedule: 'stop',
  };

  test('is valid without its MACs, because correct replicas have verified them', () => {
    const world = runText(JSON.stringify(damaged), '1');
    expect(world.violation).toBeNull();
    expect(world.protocol.observe(world.nodes[1]?.state ?? {}).decided).toBe(1);
  });

  test('is invalid if no correct replica has seen its MACs', () => {
    const lies = ['n3', 'n4'].map((node) => ({
      lie: { message: `${node}<-n1 PrePrepare`, field: 'batch.0.signature', value: {} },
    }));
    const schedule = damaged.schedule.toSpliced(2, 0, ...lies);
    const mutated = { ...damaged, schedule, mutants: ['pbft-unauthenticated-request'] };
    expect(outcome(mutated)).toBe(VALIDITY);
  });
});
