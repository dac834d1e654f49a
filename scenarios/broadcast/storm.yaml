# yaml-language-server: $schema=../../schema/scenario.schema.json
name: flooding among seven nodes sends six times as many messages as needed
description: >
  With flooding, a node forwards every new post to all other nodes. Delivery takes one hop and
  survives the loss of any node or link, but costs (n - 1)² messages per post. storm-calmed uses a
  tree instead.
protocol: broadcast
options: { spread: flood }
cluster_config: { nodes: 7 }
disk: { sync_ms: 0 }
network_assumptions: { latency_ms: 10 }
duration: 1s
seed: 1
invariants: [broadcast/reaches-all, broadcast/frugal]
schedule:
  - request n4 post text=news
expect: { broadcast/frugal: violates }
