/** For each key, a value that changes a run wherever the key has an effect. */
import type { Subject } from '../../../sim/load/run/index.ts';
import { usualRunOf } from '../../../sim/pipeline/ending/usual-run.ts';
import type { Failure } from '../../../sim/play/run.ts';
import { hasTotalOutages } from '../../../sim/pipeline/find/deep-bugs.ts';
import { searchOf } from '../../../sim/pipeline/index.ts';
import { isIndependentOfTime } from '../../../sim/shrink/any-order.ts';
import { lessonEntry } from '../../../sim/report/viewer/lessons.ts';
import type { KindOfNodes, ScenarioKey } from '../../../sim/scenario/key-uses.ts';

export interface Probe {
  readonly value: unknown;
  /** Keys of both runs, without which the value could make no difference. */
  readonly given?: object;
  readonly flags?: readonly string[];
  /** For a key that no single run shows: asks the code that uses it. */
  readonly read?: (subject: Subject) => unknown;
}

const NEVER = 'always/never';
const FAILING = { always: './false.mjs' };
const REGIONS = ['eu', 'us'];
const TOO_TOLERANT = 9;

const worldOf = (subject: Subject) => subject.prepare('1').world;

export function probesFor(kind: KindOfNodes): Readonly<Record<ScenarioKey, Probe>> {
  const hasApp = kind === 'programs' || kind === 'adapter';
  const isProtocol = !hasApp && kind !== 'maelstrom';
  const node = hasApp ? 'app-1' : 'n1';
  const crash = { faults: [{ at: '100ms', crash: node, for: '50ms' }] };
  const withClient = kind === 'programs' ? { client: './client.mjs' } : {};
  const withWorkload = isProtocol ? { workload: { clients: 2 } } : {};
  const options = { 'built-in': { pre_vote: true }, compiled: { mended: true } };
  return {
    name: { value: 'another name' },
    // It is for those who read the file, so it only has to be kept.
    description: { value: 'What to watch.', read: ({ scenario }) => scenario.description },
    lesson: {
      value: { title: 'A lesson', level: 'intro' },
      read: (subject) => lessonEntry('', '', subject)?.lesson,
    },

    protocol: { value: 'multi-paxos' },
    options: { value: kind === 'built-in' || kind === 'compiled' ? options[kind] : { extra: 7 } },
    state_machine: { value: './machine.mjs', given: withWorkload },
    mutants: { value: [kind === 'built-in' ? 'fixed-timeout' : 'late'] },
    initial: { value: { n1: [1, 2] } },
    problem_type: { value: 'transaction', given: { cluster_config: { failure_tolerance: 1 } } },

    program: {
      value: './throws.cjs',
      given: hasApp ? { programs: undefined, program: './app.cjs' } : {},
    },
    programs: { value: { app: { run: './app.cjs', count: 2 } } },
    compose: {
      value: './compose.yaml',
      given: kind === 'adapter' ? { workload: { program: 'app' } } : {},
    },
    maelstrom: { value: { workload: 'echo', bin: './echo.cjs', node_count: 2 } },
    machine: { value: { slow_storage: true } },
    describe: { value: './describe.mjs', flags: ['-v'] },
    setup: { value: './throws.cjs' },

    'cluster_config.nodes': { value: kind === 'adapter' || kind === 'maelstrom' ? 5 : 2 },
    'cluster_config.failure_tolerance': { value: 1, given: { problem_type: 'consensus' } },
    'cluster_config.regions': {
      value: REGIONS.toReversed(),
      given: {
        cluster_config: { regions: REGIONS },
        faults: [{ at: '10ms', pause: '{region:eu}', for: '100ms' }],
      },
    },
    'cluster_config.message_cost_ms': { value: 5 },
    'network_assumptions.latency_ms': { value: 3 },
    'network_assumptions.region_latency_ms': {
      value: { eu: { us: 3 } },
      given: { cluster_config: { regions: REGIONS } },
    },
    'network_assumptions.shape': { value: 'fixed' },
    'network_assumptions.spread': { value: 0.1 },
    'network_assumptions.loss': { value: 0.5 },
    'network_assumptions.duplicate': { value: 0.5 },
    'network_assumptions.fifo': { value: true, given: { ...withWorkload, duration: '1s' } },
    'network_assumptions.partition_probability': { value: 1, given: { duration: '2s' } },
    'network_assumptions.byzantine': {
      value: true,
      given: { duration: '2s', beyond_tolerance: true, cluster_config: { failure_tolerance: 1 } },
    },
    'network_assumptions.random_lies': {
      value: false,
      given: {
        duration: '2s',
        beyond_tolerance: true,
        cluster_config: { failure_tolerance: 1 },
        ...(kind !== 'maelstrom' && { network_assumptions: { byzantine: true } }),
      },
    },
    // It states the default, so it only has to be accepted.
    'network_assumptions.shared_messages': {
      value: false,
      ...(kind === 'module' && { read: ({ scenario }) => scenario.network_assumptions }),
    },
    'disk.sync_ms': { value: 7 },
    'disk.synced_start': { value: true, given: { ...crash, ...withClient } },

    workload: { value: { clients: 4 } },
    adapter_workload: { value: { kind: 'set', adapter: './adapter.mjs' } },
    retry: { value: { attempt_timeout_ms: 5 }, given: withWorkload },
    client: { value: './client.mjs' },
    clients: { value: 1, given: withClient },
    load: { value: 'bursts', given: withClient },

    seed: { value: 2 },
    duration: { value: '40ms' },
    max_events: { value: 3 },
    quiet: { value: '200ms' },
    recovery_time: { value: '2s', given: { ...crash, eventually: './false.mjs' } },
    schedule: { value: [`crash ${node}`, `restart ${node}`] },
    after_schedule: { value: 'stop', given: { schedule: ['run 10ms'] } },
    faults: { value: crash.faults },
    allowed_faults: { value: ['pause'], read: (subject) => worldOf(subject).pausable },
    random_faults: {
      value: { kinds: ['pauses', 'clocks'], every: '1s' },
      given: { duration: '3s' },
    },
    bounds: { value: { requests: 1 }, given: withWorkload },
    beyond_tolerance: {
      value: true,
      given: { cluster_config: { failure_tolerance: TOO_TOLERANT } },
    },

    always: { value: './false.mjs' },
    eventually: { value: './false.mjs' },
    sometimes: { value: './false.mjs' },
    shows: { value: ['decided 1000'] },
    consistency_requirement: { value: 'causal' },
    checks: { value: ['no-exit'], flags: ['-v'] },
    // A rule is on anyway, but one that is named must be tested.
    invariants: { value: [NEVER], given: FAILING, read: (one) => [...(worldOf(one).named ?? [])] },
    skip: { value: [NEVER], given: FAILING },
    extra_faults: {
      value: [kind === 'class' ? 'clock' : 'cut-broadcast'],
      read: (opened) => searchOf(opened, { seed: '1' }).scope.extraFaults,
    },
    total_outages: { value: kind !== 'built-in' && kind !== 'class', read: hasTotalOutages },
    known: { value: [{ invariant: NEVER, message: 'never' }], given: FAILING },
    expect: { value: 'violates' },
    strict: {
      value: true,
      given: { strict: false, problem_type: 'consensus', cluster_config: { failure_tolerance: 1 } },
    },
    checked_until: { value: { [NEVER]: '10ms' }, read: (subject) => worldOf(subject).checkedUntil },
    early_warnings: { value: [NEVER], given: FAILING },
    independent_of_time: {
      value: [NEVER],
      given: FAILING,
      read: (subject) =>
        isIndependentOfTime({ subject, seed: '1', violation: { invariant: NEVER } } as Failure),
    },

    test: { value: { file: 'a.test.ts', rules: ['a rule'] } },
    advised: { value: 'Raft' },
    outages: { value: { uncovered_regions: ['eu'] } },
    usual_run: { value: { duration: '7s' }, read: usualRunOf },
    slow_nodes: {
      value: true,
      given: { allowed_faults: ['pause'] },
      read: (subject) => worldOf(subject).pausable,
    },
    stop_at_warning: {
      value: 'check-ended-early',
      read: (subject) => worldOf(subject).stopsAtWarning,
    },
    default_clients: {
      value: true,
      given: { ...withWorkload, schedule: ['run 1ms'], after_schedule: 'stop' },
    },
    calls: { value: { 'client-1': [] }, given: withClient },
    kept_requests: { value: { [node]: [] } },
  };
}
