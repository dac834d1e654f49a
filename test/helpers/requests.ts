/** A request to the advisor for each combination of kinds. */
import { contextSchema, type Context } from '../../sim/advisor/index.ts';

const kinds = {
  problem: ['consensus', 'replication', 'partitioning', 'transaction', 'conflict_resolution'],
  consistency: ['linearizable', 'sequential', 'causal', 'eventual'],
  byzantine: [false, true],
  partitions: [0, 0.1],
  /** With the tolerance, where one is given. */
  size: [[1], [2], [3], [3, 1], [5], [5, 1], [7, 2], [9, 1], [12], [45, 1], [300], [300, 3]],
  regions: [[], ['eu', 'us'], ['eu', 'us', 'asia']],
} as const;

export const requests: readonly Context[] = kinds.problem.flatMap((problem_type) =>
  kinds.consistency.flatMap((consistency_requirement) =>
    kinds.byzantine.flatMap((byzantine) =>
      kinds.partitions.flatMap((partition_probability) =>
        kinds.regions.flatMap((regions) =>
          kinds.size
            .filter(([nodes, failures = 0]) => !byzantine || nodes > 3 * failures)
            .map(([nodes, failure_tolerance]) =>
              contextSchema.parse({
                problem_type,
                consistency_requirement,
                cluster_config: {
                  nodes,
                  regions,
                  ...(failure_tolerance === undefined ? {} : { failure_tolerance }),
                },
                network_assumptions: { latency_ms: 10, partition_probability, byzantine },
              }),
            ),
        ),
      ),
    ),
  ),
);
