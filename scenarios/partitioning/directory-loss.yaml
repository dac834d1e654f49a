# yaml-language-server: $schema=../../schema/scenario.schema.json
name: the only directory node is lost, and a router without cached routes finds no owner
description: >
  The directory is a single node, n1, which crashes permanently. Routers with cached routes keep
  working as long as no range moves. n2 restarts without its routes and has no directory to ask. An
  unreplicated directory is a single point of failure. The fix is in directory-replicated.
protocol: range-partitioning
options: { directory: [n1], owners: [n4, n5], boundaries: [k5] }
cluster_config: { nodes: 5 }
network_assumptions: { latency_ms: 5 }
workload: { clients: 4, operations: { kind: map, keys: 9 } }
duration: 6s
seed: 1
faults:
  - { at: 1s, crash: n1 }
  - { at: 2s, crash: n2, for: 200ms }
invariants:
  [partitioning/one-owner, partitioning/nothing-lost, partitioning/reachable, history/linearizable]
expect: { partitioning/reachable: violates }
