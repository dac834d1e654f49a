# yaml-language-server: $schema=../../schema/scenario.schema.json
name: concurrent writes are kept as siblings until a client that has read them writes again
description: >
  A multi-value register with dotted version vectors. Both sides of a partition write, and after it
  heals a read returns two values. The next write by a client that has read both replaces them.
  Nothing is lost, but the application must merge the siblings. The history checker does not support
  siblings, so only the internal invariants are checked.
protocol: conflict-resolution
options: { type: mv-register, gossip: delta }
cluster_config: { nodes: 3, failure_tolerance: 1 }
network_assumptions: { latency_ms: 5 }
workload:
  clients: 3
  operations: { kind: register, reads: 0.3 }
  arrivals: { kind: closed, pause_min: 20ms, pause_max: 60ms }
  limit: 30
duration: 6s
seed: 1
faults:
  - { at: 500ms, partition: [[n1], [n2, n3]], for: 1s }
invariants:
  - conflict-resolution/strong-convergence
  - conflict-resolution/knowledge-grows
  - conflict-resolution/unseen-stays
  - conflict-resolution/liveness
expect: holds
