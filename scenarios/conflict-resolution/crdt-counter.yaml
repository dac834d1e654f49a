# yaml-language-server: $schema=../../schema/scenario.schema.json
name: a counter whose merge adds counts every duplicate twice
description: >
  In the mutant crdt-counter-retry, the merge adds counts. Gossip delivers the same state
  repeatedly, so replicas with the same increments have different sums. The fix is in
  crdt-counter-cured.
protocol: conflict-resolution
options: { type: g-counter }
cluster_config: { nodes: 3, failure_tolerance: 1 }
network_assumptions: { latency_ms: 5 }
workload:
  clients: 3
  operations: { kind: counter, reads: 0.3 }
  arrivals: { kind: closed, pause_min: 20ms, pause_max: 60ms }
  limit: 30
duration: 6s
seed: 1
mutants: [crdt-counter-retry]
expect: violates
