/** Builds scenarios from a recommendation: one for normal operation, and one for each failure. */
import { randomPartitions } from '../../../faults/index.ts';
import { defaultAttemptMs, scenarioSchema, type ScenarioInput } from '../../../scenario/index.ts';
import { retryOf, type Advice, type Setup, type Trial } from '../../../advisor/index.ts';

/** Points in virtual time, in milliseconds. */
export interface Times {
  /** The start of the fault. */
  readonly from: number;
  /** The end of the fault. */
  readonly to: number;
  readonly end: number;
}

const CLIENTS = 5;

/** A scenario with only the faults in the network assumptions. */
export function steadyScenario(advice: Advice, setup: Setup): ScenarioInput {
  const { partitionProbability } = advice.participants;
  const unit = unitMs(advice, setup);
  const untilMs = Math.max(30 * unit, partitionsMs(advice, unit));
  const input = baseScenario(advice, setup, untilMs + 10 * unit);
  return {
    ...input,
    name: 'the recommended protocol on the assumed network',
    network_assumptions: {
      ...input.network_assumptions,
      partition_probability: partitionProbability,
    },
    ...(partitionProbability > 0 && { random_faults: { kinds: [], until: `${untilMs}ms` } }),
  };
}

const PARTITIONS_PER_RUN = 12;
/** A longer run of five nodes takes several seconds. Larger clusters get less. */
const MOST_UNITS = 1000;
const HOUR_MS = 3_600_000;

/** The time in which enough random partitions begin, as far as a run can afford it. */
function partitionsMs({ participants }: Advice, unit: number): number {
  const { partitionProbability, nodes, latencyMs } = participants;
  if (partitionProbability === 0) return 0;
  const { leastUs, mostUs } = randomPartitions(partitionProbability, latencyMs);
  const cycleMs = 1000 / partitionProbability + (leastUs + mostUs) / 2000;
  const affordableMs = MOST_UNITS * unit * Math.min(1, 25 / (nodes * nodes));
  return Math.ceil(Math.min(PARTITIONS_PER_RUN * cycleMs, affordableMs, HOUR_MS));
}

/** A scenario with only the faults of one trial. */
export function faultyScenario(
  advice: Advice,
  setup: Setup,
  { faults, promise, lies = false }: Trial,
): { readonly input: ScenarioInput; readonly times: Times } {
  const times = timesOf(advice, unitMs(advice, setup), promise);
  const entries = faults.map((fault) => ({
    at: `${times.from}ms`,
    ...(lasts(fault) ? { for: `${times.to - times.from}ms` } : {}),
    ...fault,
  }));
  const base = baseScenario(advice, setup, times.end);
  const network = { ...base.network_assumptions, byzantine: lies };
  // In a trial without faults, the refusals are the failure.
  const options = faults.length === 0 ? setup.options(advice) : base.options;
  return { input: { ...base, options, network_assumptions: network, faults: entries }, times };
}

/** The advised clients must be able to recover within two thirds of each period. */
function timesOf(advice: Advice, unit: number, promise: Trial['promise']): Times {
  const { protocol, participants, configuration } = advice;
  const retry = scenarioSchema.shape.retry.parse(retryOf(protocol, participants, configuration));
  const attemptMs = retry.attempt_timeout_ms ?? defaultAttemptMs(participants.latencyMs);
  // The delays double, so each is about as long as the time that a client has already waited.
  const backoffMs = (waitedMs: number): number =>
    (1 + retry.jitter_factor) * Math.min(waitedMs, retry.max_delay_ms);
  const usualMs = Math.max(12, 5 + participants.nodes) * unit;
  // A client may try each crashed node before it reaches a live one.
  const searchMs = (participants.failures + 1) * attemptMs;
  const goesOn = promise === 'goes on';
  const lastingMs = goesOn ? Math.max(usualMs, 1.5 * (searchMs + backoffMs(searchMs))) : usualMs;
  const returnMs = 2 * attemptMs + (goesOn ? 0 : backoffMs(lastingMs + 2 * unit));
  const from = 8 * unit;
  const to = from + Math.ceil(lastingMs);
  return { from, to, end: to + Math.ceil(Math.max(16 * unit, 1.5 * returnMs)) };
}

/** Whether a fault has a duration. A request is instantaneous. */
export function lasts(fault: Trial['faults'][number]): boolean {
  return fault.request === undefined;
}

/** The unit of all durations: the recommended timeout, but at least 150 ms. */
function unitMs({ configuration }: Advice, { durationFactor = 1 }: Setup): number {
  return durationFactor * Math.max(150, configuration.timeout_ms);
}

function baseScenario(advice: Advice, setup: Setup, durationMs: number): ScenarioInput {
  const { nodes, regions, latencyMs, byzantine, failures } = advice.participants;
  const unit = unitMs(advice, setup);
  return {
    name: 'the recommended protocol and one failure',
    protocol: setup.protocol,
    options: { ...setup.options(advice), ...setup.withoutRefusals },
    cluster_config: {
      nodes,
      failure_tolerance: failures,
      ...(regions.length === 0 ? {} : { regions: [...regions] }),
    },
    network_assumptions: { latency_ms: latencyMs, byzantine },
    ...(setup.level === undefined ? {} : { consistency_requirement: setup.level }),
    ...(setup.more && { invariants: [...setup.more] }),
    ...(setup.without && { skip: [...setup.without] }),
    workload: {
      clients: CLIENTS,
      operations: setup.operations ?? 'register',
      arrivals: {
        kind: 'closed',
        pause_min: `${Math.ceil(unit / 6)}ms`,
        pause_max: `${Math.ceil(unit / 2)}ms`,
      },
    },
    retry: retryOf(advice.protocol, advice.participants, advice.configuration),
    duration: `${durationMs}ms`,
  };
}
