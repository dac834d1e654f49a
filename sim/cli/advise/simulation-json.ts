/** The results of `advise --simulate` as JSON. */
import { verdictOf, type AdviceSimulation, type Figures } from '../../frontends/advice/index.ts';

/** docs/generated/json.md is made from the inferred type of the result. */
export function simulationJson(simulation: AdviceSimulation) {
  const { protocol, nodes, remarks, runs, seed, steady, failures } = simulation;
  return {
    protocol,
    nodes,
    remarks,
    outcome: verdictOf(simulation),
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
  return {
    operations: of.operations,
    unserved: of.unserved,
    commit_latency_ms: of.commitLatencyMs,
    availability: digits(of.availability, 5),
    messages_per_operation:
      of.messagesPerOperation === null ? null : digits(of.messagesPerOperation, 2),
  };
}

function digits(value: number, count: number): number {
  return Number(value.toFixed(count));
}
