/** Builds scenarios from a recommendation: one for normal operation, and one for each failure. */
import { catalogue } from '../../registry/index.ts';
import type { ScenarioInput } from '../../scenario/index.ts';
import type { Advice } from '../advise.ts';
import type { Trial } from '../trial.ts';
import { roundTripMs } from '../situation.ts';
import type { Stage } from './stages.ts';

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
export function patienceMs({ acting, configuration }: Advice): number {
  return Math.max(configuration.timeout_ms, Math.ceil(10 * roundTripMs(acting)));
}

/** A scenario with only the faults in the network assumptions. */
export function steadyScenario(advice: Advice, stage: Stage): ScenarioInput {
  const { partitionProbability } = advice.acting;
  const input = baseScenario(advice, stage, 40 * unitMs(advice, stage));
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
  stage: Stage,
  { faults, lies = false }: Trial,
): { readonly input: ScenarioInput; readonly times: Times } {
  const unit = unitMs(advice, stage);
  // A client that tries one crashed node after another needs time to reach a live one.
  const lasting = Math.max(12, 5 + advice.acting.nodes);
  const times = { from: 8 * unit, to: (8 + lasting) * unit, end: (24 + lasting) * unit };
  const entries = faults.map((fault) => ({
    at: `${times.from}ms`,
    ...(lasts(fault) ? { for: `${times.to - times.from}ms` } : {}),
    ...fault,
  }));
  const base = baseScenario(advice, stage, times.end);
  const network = { ...base.network_assumptions, byzantine: lies };
  return { input: { ...base, network_assumptions: network, faults: entries }, times };
}

/** Whether a fault has a duration. A request is instantaneous. */
export function lasts(fault: Trial['faults'][number]): boolean {
  return fault.request === undefined;
}

function invariantsOf({ protocol, without = [], more = [] }: Stage): string[] {
  const all = catalogue.protocols.get(protocol)?.invariants ?? [];
  return [...all.map(({ id }) => id).filter((id) => !without.includes(id)), ...more];
}

/** The unit of all durations: the recommended timeout, but at least 150 ms. */
function unitMs({ configuration }: Advice, { slower = 1 }: Stage): number {
  return slower * Math.max(150, configuration.timeout_ms);
}

function baseScenario(advice: Advice, stage: Stage, durationMs: number): ScenarioInput {
  const { nodes, regions, latencyMs, byzantine, failures } = advice.acting;
  const unit = unitMs(advice, stage);
  return {
    name: 'the recommended protocol and one failure',
    protocol: stage.protocol,
    options: { ...stage.options(advice) },
    cluster_config: {
      nodes,
      failure_tolerance: failures,
      ...(regions.length === 0 ? {} : { regions: [...regions] }),
    },
    network_assumptions: { latency_ms: latencyMs, byzantine },
    ...(stage.level === undefined ? {} : { consistency_requirement: stage.level }),
    ...(stage.without === undefined ? {} : { invariants: invariantsOf(stage) }),
    workload: {
      clients: CLIENTS,
      operations: stage.operations ?? 'register',
      arrivals: {
        kind: 'closed',
        pause_min: `${Math.ceil(unit / 6)}ms`,
        pause_max: `${Math.ceil(unit / 2)}ms`,
      },
    },
    retry: {
      attempt_timeout_ms: (stage.waits ?? 1) * patienceMs(advice),
      // A long backoff would delay the client beyond the recovery that is being measured.
      max_delay_ms: Math.ceil(unit / 3),
      // A new operation would start again at the isolated leader.
      max_attempts: stage.attempts ?? Math.max(10, 2 + nodes),
    },
    duration: `${durationMs}ms`,
  };
}
