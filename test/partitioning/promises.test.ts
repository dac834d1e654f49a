/** What the protocols of partitioning promise, refuse and warn of, and their mutants. */
import { describe, expect, test } from 'vitest';
import { catalogue } from '../../sim/load/registry/catalogue.ts';
import { subject } from '../../sim/load/run/subject.ts';
import { searchOf } from '../../sim/pipeline/index.ts';
import { promisesOf, USUAL_FACTS, type ProtocolEntry } from '../../sim/scenario/index.ts';
import { explore } from '../../sim/search/index.ts';
import { amount, isSoak } from '../helpers/amount.ts';
import { runText } from '../helpers/scenario-run.ts';
import { searchFinds } from '../helpers/search-finds.ts';
import { slow } from '../helpers/slow.ts';

const RANGES = 'range-partitioning';
const REPLICATED = 'replicated-ranges';
const RING = 'consistent-hashing';

const entryOf = (protocol: string) => catalogue.protocols.get(protocol) as ProtocolEntry;

test.each([
  [RANGES, {}, 'linearizable', true],
  [RANGES, { raft: { reads: 'read-index' } }, 'linearizable', true],
  [RANGES, { raft: { reads: 'local' } }, 'nothing', false],
  [RANGES, { raft: { election_timeout_ms: [20, 20] } }, 'linearizable', false],
  [RANGES, { directory: ['n1'], raft: { members: ['n2'] } }, 'linearizable', false],
  [REPLICATED, {}, 'linearizable', true],
  [REPLICATED, { patience: 1, resend_ms: 10 }, 'linearizable', false],
  [RING, {}, 'eventual', true],
  [RING, { resend_ms: 1 }, 'eventual', false],
])('%s with %j promises %s, and progress: %s', (protocol, options, consistency, progress) => {
  const promised = promisesOf(entryOf(protocol), options, USUAL_FACTS);
  expect(promised).toMatchObject({ consistency, progress });
  expect(promised.invariants.some((id) => id.endsWith('/progress'))).toBe(progress);
});

test.each([
  [RANGES, { balance: true, split_keys: 5 }, []],
  [RANGES, { split_keys: 5 }, ['split_keys']],
  [RANGES, { boundaries: ['k5', 'k5'], owners: ['n1'] }, ['boundaries']],
  [RANGES, { directory: ['n1'], raft: { members: ['n2'] } }, ['raft']],
  [REPLICATED, { balance: true, split_keys: 5 }, []],
  [REPLICATED, { patience: 1, resend_ms: 10 }, ['patience']],
  [REPLICATED, { raft: { heartbeat_ms: 5000 } }, ['raft']],
  [RING, {}, []],
  [RING, { resend_ms: 1 }, ['resend_ms']],
])('%s with %j warns of %j', (protocol, options, warned) => {
  const warnings = entryOf(protocol).optionWarnings?.(options, USUAL_FACTS);
  expect(warnings?.map(({ option }) => option)).toEqual(warned);
});

describe.each([RANGES, REPLICATED])('%s', (protocol) => {
  const cluster = { protocol, cluster_config: { nodes: 3 } };

  test('refuses a boundary that would give a key two owners', () => {
    const options = { boundaries: ['k5', 'k5'] };
    expect(() => subject({ ...cluster, options })).toThrow('k5 is listed twice');
  });

  test('is searched with splits, merges and scans only on request', () => {
    const typesIn = (options: Record<string, unknown>) => {
      const { scope } = searchOf(subject({ ...cluster, options }), { seed: '1' });
      return [...new Set(scope.requests.map(({ type }) => type))];
    };
    expect(typesIn({})).toEqual(['move-range']);
    expect(typesIn({ search_requests: 'all' })).toEqual([
      'move-range',
      'split-range',
      'merge-range',
      'scan',
    ]);
  });
});

test('progress is judged in replicated ranges while a minority of a group is down for good', () => {
  const text = `
protocol: replicated-ranges
cluster_config: { nodes: 3 }
invariants: [partitioning/progress]
duration: 2500ms
faults:
  - { at: 1ms, crash: n1 }
  - { at: 1s, request: { node: n2, type: move-range, key: k1, to: g2 } }`;
  const world = runText(text, '1');
  expect(world.violation ?? world.finish()).toBeNull();
  expect(world.unjudged).not.toContain('partitioning/progress');
});

searchFinds({
  'ring-empty-deletes-all': 15,
  'ring-quorum-exceeds-owners': 30,
  'range-dropped-before-stored': 3,
  'directory-requests-pile-up': 3,
  'transfer-sent-once': 25,
  'group-sends-transfer-once': 40,
});

// A find of these takes seconds, so a schedule tests each of them.
if (isSoak) {
  searchFinds({
    'ring-first-answer': 300,
    'scan-trusts-new-routes': 2000,
    'transfer-omits-sessions': 800,
  });
}

for (const [protocol, options, progress] of [
  [RANGES, { search_requests: 'all' }, 'partitioning/progress'],
  [RING, {}, 'consistent-hashing/progress'],
] as const) {
  slow(`a search finds no stall in ${protocol} (seed 1)`, () => {
    const workload = { clients: 2, operations: 'map', limit: 5 } as const;
    const scenario = { protocol, options, workload, cluster_config: { nodes: 3 } };
    const search = searchOf(subject({ ...scenario, invariants: [progress] }), { seed: '1' });
    expect(explore(search, { runs: amount(64, 2000) }).found).toBeNull();
  });
}
