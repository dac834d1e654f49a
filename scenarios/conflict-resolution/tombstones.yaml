# yaml-language-server: $schema=../../schema/scenario.schema.json
name: a deleted value comes back when its tombstone is dropped too early
description: >
  With the mutant tombstone-gc-resurrection, a replica drops a tombstone before all others have
  received it (compare gc_grace_seconds). A replica that was partitioned at the time still has the
  value and spreads it again.
protocol: conflict-resolution
options: { type: lww-register }
cluster_config: { nodes: 3, failure_tolerance: 1 }
network_assumptions: { latency_ms: 5 }
workload:
  clients: 3
  operations: { kind: map, keys: 2, reads: 0.3, deletes: 0.4 }
  arrivals: { kind: closed, pause_min: 20ms, pause_max: 60ms }
  limit: 30
duration: 6s
seed: 1
mutants: [tombstone-gc-resurrection]
faults:
  - { at: 200ms, isolate: n3, for: 1s }
invariants:
  - conflict-resolution/strong-convergence
  - conflict-resolution/knowledge-grows
  - conflict-resolution/own-write-wins
  - conflict-resolution/liveness
expect: violates
