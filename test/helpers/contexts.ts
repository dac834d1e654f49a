/** Every context that the advisor accepts, for properties of its answers. */
import * as fc from 'fast-check';

/** The tolerance is at most what a Byzantine cluster allows: f of 3f+1. */
const clusters = fc.integer({ min: 1, max: 1000 }).chain((nodes) =>
  fc.record(
    {
      nodes: fc.constant(nodes),
      failure_tolerance: fc.integer({ min: 0, max: Math.floor((nodes - 1) / 3) }),
      regions: fc.array(fc.constantFrom('eu', 'us', 'asia')),
    },
    { requiredKeys: ['nodes'] },
  ),
);

export const contexts = fc.record(
  {
    problem_type: fc.constantFrom(
      'consensus',
      'replication',
      'partitioning',
      'transaction',
      'conflict_resolution',
    ),
    cluster_config: clusters,
    consistency_requirement: fc.constantFrom('linearizable', 'sequential', 'causal', 'eventual'),
    network_assumptions: fc.record(
      {
        latency_ms: fc.integer({ min: 1, max: 5000 }),
        partition_probability: fc.double({ min: 0, max: 1, noNaN: true }),
        byzantine: fc.boolean(),
      },
      { requiredKeys: [] },
    ),
  },
  { requiredKeys: ['problem_type'] },
);
