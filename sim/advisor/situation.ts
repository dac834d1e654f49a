/** A context with everything filled in that it leaves open, and why so. */
import { diskConfig, networkAssumptions } from '../scenario/index.ts';
import type { Context } from './context.ts';
import type { Reason } from './reason.ts';
import { toleranceOf } from './tolerance.ts';

export interface Situation {
  readonly problem: Context['problem_type'];
  readonly consistency: Context['consistency_requirement'];
  readonly nodes: number;
  /** f: how many nodes may fail at a time; of those that have one key, where keys are spread. */
  readonly failures: number;
  /** Each once; empty: one place. */
  readonly regions: readonly string[];
  /** The median one-way latency; with several regions, between the farthest of them. */
  readonly latencyMs: number;
  /** How long a disk takes to sync; the specification has no word for it. */
  readonly syncMs: number;
  /** The probability, per second, that a partition begins. */
  readonly partitionProbability: number;
  readonly byzantine: boolean;
}

/** What a scenario assumes that says nothing: the advisor assumes the same. */
const usual = {
  latencyMs: networkAssumptions.parse({}).latency_ms,
  syncMs: diskConfig.parse({}).sync_ms,
};

/** Fills in what a context leaves open; each guess is a reason. */
export function situationOf(context: Context): {
  readonly situation: Situation;
  readonly reasons: readonly Reason[];
} {
  const { problem_type: problem, cluster_config: cluster, network_assumptions: network } = context;
  const { latency_ms: latencyMs = usual.latencyMs, partition_probability = 0 } = network;
  const { nodes, failures, reasons } = toleranceOf(context);
  // Nodes are dealt out in turn: more regions than nodes stay empty.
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
  const assumed: Reason = {
    rule: 'usual-latency',
    decides: 'situation',
    because: `no latency is given: a message is taken to travel ${latencyMs} ms one way`,
    source: "a scenario's own default (schema, network_assumptions)",
  };
  return { situation, reasons: [...reasons, assumed] };
}

/** A message there, a message back, and both disks. */
export function roundTripMs({ latencyMs, syncMs }: Situation): number {
  return 2 * (latencyMs + syncMs);
}

export function isWide({ regions }: Situation): boolean {
  return regions.length > 1;
}

/** Of so many nodes, dealt out to regions in turn: the first region has the most. */
export function nodesOfFirstRegion({ nodes, regions }: Situation): number {
  return Math.ceil(nodes / Math.max(1, regions.length));
}
