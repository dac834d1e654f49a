# yaml-language-server: $schema=../../schema/scenario.schema.json
name: an inner node of the tree is down, so its subtree never receives the post
description: >
  The tree of storm-calmed, with n3 down. Set spread to flood and every running node receives the
  post again: the redundant messages buy fault tolerance.
protocol: broadcast
options: { spread: tree }
cluster_config: { nodes: 7 }
disk: { sync_ms: 0 }
network_assumptions: { latency_ms: 10 }
duration: 1s
seed: 1
invariants: [broadcast/reaches-all]
schedule:
  - crash n3
  - request n4 post text=news
expect: { broadcast/reaches-all: violates }
