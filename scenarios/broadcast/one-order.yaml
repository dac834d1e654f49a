# yaml-language-server: $schema=../../schema/scenario.schema.json
name: a sequencer numbers all posts, and every node reads them in that order
description: >
  The same posts as in two-orders, delivered in total order. n1 assigns sequence numbers, and the
  other nodes wait for them. Even n2 waits before it reads its own post. This works only while n1 is
  up; replacing a failed sequencer needs consensus.
protocol: broadcast
options: { order: total }
cluster_config: { nodes: 3 }
disk: { sync_ms: 0 }
network_assumptions: { latency_ms: 10 }
duration: 1s
seed: 1
invariants: [broadcast/total-order, broadcast/reaches-all]
schedule:
  - request n1 post text=yes
  - request n2 post text=no
shows: [sequence, hold-back]
expect: holds
