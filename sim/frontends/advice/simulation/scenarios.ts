/** Builds scenarios from a recommendation: one for normal operation, and one for each failure. */
import { catalogue } from '../../../load/registry/index.ts';
import type { ScenarioInput } from '../../../scenario/index.ts';
import {
  retryOf,
  roundTripMs,
  type Advice,
  type Setup,
  type Trial,
} from '../../../advisor/index.ts';

/** Points in virtual time, in milliseconds. */
export interface Times {
  /** The start of the fault. */
  readonly from: number;
  /** The end of the fault. */
  readonly to: number;
  readonly end: number;
}

const CLIENTS = 5;

/** The client timeout. A longer gap between successes counts as an outage. */
export function clientTimeoutMs({ participants, configuration }: Advice): number {
  return Math.max(configuration.timeout_ms, Math.ceil(10 * roundTripMs(participants)));
}

/** A scenario with only the faults in the network assumptions. */
export function steadyScenario(advice: Advice, setup: Setup): ScenarioInput {
  const { partitionProbability } = advice.participants;
  const input = baseScenario(advice, setup, 40 * unitMs(advice, setup));
  return {
    ...input,
    name: 'the recommended protocol on the assumed network',
    network_assumptions: {
      ...input.network_assumptions,
      partition_probability: partitionProbability,
    },
  };
}

/** A scenario with only the faults of one trial. */
export function faultyScenario(
  advice: Advice,
  setup: Setup,
  { faults, lies = false }: Trial,
): { readonly input: ScenarioInput; readonly times: Times } {
  const unit = unitMs(advice, setup);
  // A client that tries one crashed node after another needs time to reach a live one.
  const lasting = Math.max(12, 5 + advice.participants.nodes);
  const times = { from: 8 * unit, to: (8 + lasting) * unit, end: (24 + lasting) * unit };
  const entries = faults.map((fault) => ({
    at: `${times.from}ms`,
    ...(lasts(fault) ? { for: `${times.to - times.from}ms` } : {}),
    ...fault,
  }));
  const base = baseScenario(advice, setup, times.end);
  const network = { ...base.network_assumptions, byzantine: lies };
  return { input: { ...base, network_assumptions: network, faults: entries }, times };
}

/** Whether a fault has a duration. A request is instantaneous. */
export function lasts(fault: Trial['faults'][number]): boolean {
  return fault.request === undefined;
}

function invariantsOf({ protocol, without = [], more = [] }: Setup): string[] {
  const all = catalogue.protocols.get(protocol)?.invariants ?? [];
  return [...all.map(({ id }) => id).filter((id) => !without.includes(id)), ...more];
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
    options: { ...setup.options(advice) },
    cluster_config: {
      nodes,
      failure_tolerance: failures,
      ...(regions.length === 0 ? {} : { regions: [...regions] }),
    },
    network_assumptions: { latency_ms: latencyMs, byzantine },
    ...(setup.level === undefined ? {} : { consistency_requirement: setup.level }),
    ...(setup.without === undefined ? {} : { invariants: invariantsOf(setup) }),
    workload: {
      clients: CLIENTS,
      operations: setup.operations ?? 'register',
      arrivals: {
        kind: 'closed',
        pause_min: `${Math.ceil(unit / 6)}ms`,
        pause_max: `${Math.ceil(unit / 2)}ms`,
      },
    },
    retry: {
      ...retryOf(advice.protocol, advice.participants, advice.configuration),
      attempt_timeout_ms: (setup.timeoutFactor ?? 1) * clientTimeoutMs(advice),
      // A long backoff would delay the client beyond the recovery that is being measured.
      max_delay_ms: Math.ceil(unit / 3),
      // A new operation would start again at the isolated leader.
      max_attempts: Math.max(10, 2 + nodes),
    },
    duration: `${durationMs}ms`,
  };
}
