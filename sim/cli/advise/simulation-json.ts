/** The results of `advise --simulate` as JSON. */
import {
  remedyOf,
  verdictOf,
  type AdviceSimulation,
  type Figures,
} from '../../frontends/advice/index.ts';
import type { Estimate } from '../../trace/metrics/index.ts';

/** docs/generated/json.md is made from the inferred type of the result. */
export function simulationJson(simulation: AdviceSimulation) {
  const { protocol, nodes, remarks, runs, seed, steady, failures } = simulation;
  return {
    protocol,
    nodes,
    remarks,
    outcome: verdictOf(simulation),
    remedy: remedyOf(simulation),
    runs,
    seed,
    steady: { ...figures(steady), consistency: steady.consistency },
    failure_scenarios: failures.map((failure) => ({
      scenario: failure.scenario,
      promise: failure.promise,
      recovered: failure.recovered,
      failover_ms: failure.failoverMs,
      problem: failure.problem,
      ...figures(failure),
      consistency: failure.consistency,
    })),
  };
}

function figures(of: Figures) {
  const estimates = {
    p50: of.p50Ms,
    p99: of.p99Ms,
    availability: of.availability,
    messages_per_operation: of.messagesPerOperation,
  };
  return {
    operations: of.operations,
    unserved: of.failed + of.open,
    failed: of.failed,
    open: of.open,
    commit_latency_ms: { p50: of.p50Ms?.value ?? null, p99: of.p99Ms?.value ?? null },
    // Releases promise a number. It is unknown only if each run ended before it had served anyone.
    availability: digits(of.availability?.value ?? 0, 5),
    messages_per_operation: of.messagesPerOperation && digits(of.messagesPerOperation.value, 2),
    intervals: {
      p50: intervalOf(of.p50Ms),
      p99: intervalOf(of.p99Ms),
      availability: intervalOf(of.availability),
      messages_per_operation: intervalOf(of.messagesPerOperation),
    },
    /** The intervals that the runs do not support as ones of 95 %. */
    rough_intervals: Object.entries(estimates).flatMap(([name, one]) => (one?.rough ? [name] : [])),
  };
}

function intervalOf(estimate: Estimate | null): number[] | null {
  const { low = null, high = null } = estimate ?? {};
  if (low === null || high === null) return null;
  return [digits(low, 5), digits(high, 5)];
}

function digits(value: number, count: number): number {
  return Number(value.toFixed(count));
}
