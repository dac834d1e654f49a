/** The facts of a cluster, from which a protocol derives its defaults and its promises. */
import { latencyOf } from '../../engine/index.ts';
import { mayLie } from '../byzantine.ts';
import type { ClusterFacts } from '../catalogue.ts';
import type { Scenario } from '../schema/scenario.ts';
import { dedupWindowSeconds, largestLatencyMs } from './clients.ts';

export type ClusterSections = Pick<
  Scenario,
  'cluster_config' | 'network_assumptions' | 'disk' | 'retry' | 'workload'
>;

/** Extracts the cluster properties from which default options are derived. */
export function factsOf(scenario: Scenario): ClusterFacts {
  return factsIn(scenario);
}

function factsIn(scenario: ClusterSections): ClusterFacts {
  const { cluster_config: cluster, network_assumptions: network, retry } = scenario;
  const byzantine = mayLie(network);
  const divisor = byzantine ? 3 : 2;
  return {
    nodes: cluster.nodes,
    latencyMs: largestLatencyMs(scenario),
    longestLatencyMs: longestLatencyMs(scenario),
    syncMs: scenario.disk.sync_ms,
    ...(cluster.message_cost_ms !== undefined && { messageCostMs: cluster.message_cost_ms }),
    ...(scenario.workload !== undefined && { clients: scenario.workload.clients }),
    failureTolerance: cluster.failure_tolerance ?? Math.floor((cluster.nodes - 1) / divisor),
    byzantine,
    deduplicate: retry.idempotency.required,
    dedupWindowMs: dedupWindowSeconds(scenario) * 1000,
  };
}

function longestLatencyMs(scenario: ClusterSections): number {
  const { shape, spread } = scenario.network_assumptions;
  const medianUs = largestLatencyMs(scenario) * 1000;
  return latencyOf(shape, medianUs, Math.round(spread * 1000), (bound) => bound - 1) / 1000;
}

/** Stands in where no whole scenario is known: three correct nodes on a fast network. */
export const USUAL_FACTS: ClusterFacts = {
  nodes: 3,
  latencyMs: 10,
  syncMs: 0,
  failureTolerance: 1,
  byzantine: false,
  deduplicate: true,
  dedupWindowMs: 300_000,
};

/** The facts of a scenario that is still being checked, whose invalid sections are missing. */
export function knownFacts(sections: Partial<ClusterSections>): ClusterFacts {
  const { cluster_config, network_assumptions, disk, retry, workload } = sections;
  if (!cluster_config || !network_assumptions || !disk || !retry) return USUAL_FACTS;
  return factsIn({ cluster_config, network_assumptions, disk, retry, workload });
}
