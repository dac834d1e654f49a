# yaml-language-server: $schema=../../schema/scenario.schema.json
name: two concurrent posts are delivered in different orders
description: >
  n1 and n2 post at the same time, and each reads its own post first. Causal order allows this,
  because neither post depends on the other. Replicas that applied the posts as commands would
  diverge. The fix is in one-order.
protocol: broadcast
options: { order: causal }
cluster_config: { nodes: 3 }
disk: { sync_ms: 0 }
network_assumptions: { latency_ms: 10 }
duration: 1s
seed: 1
invariants: [broadcast/causal-order, broadcast/total-order]
schedule:
  - request n1 post text=yes
  - request n2 post text=no
expect: { broadcast/total-order: violates }
