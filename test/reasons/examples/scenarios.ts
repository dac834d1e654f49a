/** Scenarios of the shipped protocols. */
import { RAFT, run, schism, search, type Examples } from '../example.ts';

export const CRASH = { at: '500ms', crash: 'n1' };
const ALONE = { ...RAFT, cluster_config: { nodes: 1 } };
export const CAUSAL = { ...RAFT, consistency_requirement: 'causal' };
export const EXHAUST = 'search --strategy exhaustive';
const cluster = { nodes: 3, failure_tolerance: 1 };
export const problem = {
  problem_type: 'consensus',
  cluster_config: cluster,
  network_assumptions: { latency_ms: 50 },
};
export const outage = {
  ...problem,
  faults: [{ at: '2s', crash: '{nodes:2}', for: '1500ms' }],
  outages: { uncovered_regions: [] },
  duration: '4s',
};
/** n3 gets 25 entries for each message in flight, and a round trip takes 100 ms. */
export const narrowLink = (max_inflight: number) => ({
  ...RAFT,
  cluster_config: { nodes: 3, regions: ['eu', 'eu', 'us'] },
  network_assumptions: { latency_ms: 1, region_latency_ms: { eu: { us: 50 } } },
  options: { max_inflight, max_entries: 25 },
  workload: { clients: 15, operations: 'map' },
  schedule: ['expire n1 election'],
  duration: '2s',
});
const regression = (invariant: string, changes: object): string =>
  JSON.stringify({ format: 1, invariant, message: '', changes, seed: '1' });
const withKept = (text: string) =>
  schism(
    'run --no-html --regressions kept',
    { ...RAFT, allowed_faults: [] },
    { 'kept/a.regression': text },
  );

const MISSPELT_RULE = `import { paperRules, raft } from 'schism/protocols/raft';
export const protocol = raft({ ...paperRules, isUptodate: () => true });`;

export const ofScenarios: Examples = {
  'stall-excused': run({ ...RAFT, duration: '12s', schedule: [{ delay: { median: '5s' } }] }),
  'link-overloaded': run(narrowLink(1)),
  'queue-not-shared': run({
    ...RAFT,
    workload: { clients: 10, arrivals: { kind: 'poisson', per_second: 60 } },
  }),
  'workload-backlog': run({
    ...RAFT,
    workload: { arrivals: { kind: 'fixed-rate', per_second: 100 } },
  }),
  'needs-unmet': search(2, { ...RAFT, mutants: ['read-local-leader'] }),
  'rule-ignored': run({ ...RAFT, protocol: './own.mjs' }, { 'own.mjs': MISSPELT_RULE }),
  'option-doubtful': run({ ...RAFT, options: { max_inflight_bytes: 100 } }),
  'invariants-untested': run({ ...RAFT, max_events: 3 }),
  'runs-undecided': schism('run --jobs 1 --runs 2', { ...RAFT, max_events: 3 }),
  'states-unexplored': schism(`${EXHAUST} --bounds states=2`, ALONE),
  'faults-not-modelled': schism(EXHAUST, { ...ALONE, faults: [CRASH] }),

  'fault-beyond-bounds': run({ ...RAFT, faults: [CRASH], bounds: { crashes: 0 } }),
  'no-byzantine-fault': run({
    protocol: 'pbft',
    cluster_config: { nodes: 4 },
    network_assumptions: { byzantine: true },
    faults: [],
    duration: '1ms',
  }),
  'holds-vacuously': run({ ...ALONE, protocol: 'unique-ids', schedule: ['request n1 id'] }),
  'default-clients-unserved': run({ ...RAFT, duration: '10ms' }),
  'not-reached': schism('search --runs 2 --jobs 1', { ...ALONE, shows: ['transfer'] }),
  'shows-not-sought': schism('search --runs 2 --jobs 1', {
    ...ALONE,
    seed: 1,
    expect: 'holds',
    shows: ['transfer'],
  }),
  'initial-term-open': run({ ...RAFT, initial: { n1: [1, 9] } }),
  unreachable: schism(EXHAUST, { ...ALONE, shows: ['transfer'] }),

  'requirement-no-clients': run({ ...CAUSAL, schedule: ['run 10ms'] }),
  'requirement-skipped': run({ ...CAUSAL, skip: ['history/causal'] }),
  'requirement-no-reads': run({
    problem_type: 'conflict_resolution',
    cluster_config: { nodes: 3 },
    workload: { operations: 'register' },
    duration: '1s',
  }),
  'regions-unused': run({ ...RAFT, cluster_config: { nodes: 3, regions: ['east', 'west'] } }),
  'region-not-tolerated': run({
    ...problem,
    cluster_config: { ...cluster, regions: ['east', 'west'] },
  }),
  'unavailable-in-outage': run(outage),
  'unavailable-by-design': run({
    ...outage,
    problem_type: 'transaction',
    consistency_requirement: 'eventual',
    cluster_config: { nodes: 5, failure_tolerance: 2 },
  }),
  'problem-type-unused': run({ ...RAFT, problem_type: 'transaction' }),
  'tolerance-too-high': run({
    ...RAFT,
    protocol: 'pbft',
    cluster_config: { nodes: 5, failure_tolerance: 2 },
  }),
  'spread-unused': run({ ...RAFT, network_assumptions: { shape: 'fixed', spread: 0.9 } }),

  'known-not-seen': search(2, {
    ...RAFT,
    known: [{ invariant: 'raft/election-safety', message: 'both' }],
  }),
  'known-too-wide': run({
    ...RAFT,
    workload: { clients: 1, operations: 'register' },
    known: [{ invariant: 'history/linearizable', key: 'no valid order' }],
  }),
  'regression-unread': withKept('{'),
  'regression-undecided': withKept(regression('always/gone', {})),
};
