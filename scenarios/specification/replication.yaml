# yaml-language-server: $schema=../../schema/scenario.schema.json
name: replicas apply writes in one order
description: >
  The file states only a problem and its requirement. Schism chooses the protocol, adds clients, and
  checks sequential consistency under random partitions.
seed: 1
distributed_context:
  problem_type: replication
  cluster_config: { nodes: 3, failure_tolerance: 1 }
  consistency_requirement: sequential
  network_assumptions: { latency_ms: 20, partition_probability: 0.3, byzantine: false }
