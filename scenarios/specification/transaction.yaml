# yaml-language-server: $schema=../../schema/scenario.schema.json
name: transactions across two groups are strictly serializable
description: >
  The file states only a problem and its requirement. Schism chooses the protocol, adds clients, and
  checks linearizable consistency under random partitions.
seed: 1
distributed_context:
  problem_type: transaction
  cluster_config: { nodes: 6, failure_tolerance: 1 }
  consistency_requirement: linearizable
  network_assumptions: { latency_ms: 20, partition_probability: 0.3, byzantine: false }
