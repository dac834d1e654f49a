/** Fills in the defaults of a context. */
import { diskConfig, networkAssumptions } from '../scenario/index.ts';
import type { Context } from './context.ts';
import type { Rationale } from './reason.ts';
import { toleranceOf } from './tolerance.ts';

export interface Situation {
  readonly problem: Context['problem_type'];
  readonly consistency: Context['consistency_requirement'];
  readonly nodes: number;
  /** f, the number of nodes that may fail at once. If keys are partitioned, it applies per key. */
  readonly failures: number;
  /** Distinct region names. Empty for a single location. */
  readonly regions: readonly string[];
  /** The median one-way latency. With several regions, that of the slowest link. */
  readonly latencyMs: number;
  /** The duration of a disk sync. A context cannot set it. */
  readonly syncMs: number;
  /** The probability per second that a partition starts. */
  readonly partitionProbability: number;
  readonly byzantine: boolean;
}

/** The advisor uses the same defaults as scenarios. */
const usual = {
  latencyMs: networkAssumptions.parse({}).latency_ms,
  syncMs: diskConfig.parse({}).sync_ms,
};

/** Fills in the defaults, and returns a reason for each assumption. */
export function situationOf(context: Context): {
  readonly situation: Situation;
  readonly reasons: readonly Rationale[];
} {
  const { problem_type: problem, cluster_config: cluster, network_assumptions: network } = context;
  const { latency_ms: latencyMs = usual.latencyMs, partition_probability = 0 } = network;
  const { nodes, failures, reasons } = toleranceOf(context);
  // Nodes are assigned to regions round-robin, so surplus regions would be empty.
  const named = (cluster?.regions ?? []).filter((region) => region.trim() !== '');
  const regions = [...new Set(named)].slice(0, nodes);
  const situation: Situation = {
    problem,
    consistency: context.consistency_requirement,
    nodes,
    failures,
    regions,
    latencyMs,
    syncMs: usual.syncMs,
    partitionProbability: partition_probability,
    byzantine: network.byzantine,
  };
  if (network.latency_ms !== undefined) return { situation, reasons };
  const assumed: Rationale = {
    rule: 'usual-latency',
    decides: 'situation',
    because: `latency_ms is not set, so a one-way latency of ${latencyMs} ms is assumed`,
    source: 'the default of network_assumptions in scenarios',
  };
  return { situation, reasons: [...reasons, assumed] };
}

/** A request and a reply, each with a disk sync. */
export function roundTripMs({ latencyMs, syncMs }: Situation): number {
  return 2 * (latencyMs + syncMs);
}

export function isMultiRegion({ regions }: Situation): boolean {
  return regions.length > 1;
}

/** Nodes are assigned to regions round-robin, so the first region has the most. */
export function nodesOfFirstRegion({ nodes, regions }: Situation): number {
  return Math.ceil(nodes / Math.max(1, regions.length));
}
