# yaml-language-server: $schema=../../schema/scenario.schema.json
name: nine operations in ten go to four keys, and all of them to one node
description: >
  The key distribution is skewed and ranges never move, so n1 serves the load while three nodes are
  idle. No invariant is violated, but n1 is the bottleneck. The fix is in hot-spot-split.
protocol: range-partitioning
options:
  { balance: false, boundaries: [k2], owners: [n1, n1], balance_ms: 300, split_operations: 15 }
cluster_config: { nodes: 4 }
network_assumptions: { latency_ms: 2 }
workload:
  clients: 8
  operations: { kind: map, keys: 9, hot_keys: 4, hot: 0.9 }
duration: 8s
seed: 1
expect: holds
