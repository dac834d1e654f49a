# yaml-language-server: $schema=../../schema/scenario.schema.json
name: causal order holds an answer back until the question has arrived
description: >
  The same posts as in answer-before-question, delivered in causal order. Each post carries a vector
  clock of what its author had seen, so n3 buffers the answer until it has the question.
protocol: broadcast
options: { order: causal }
cluster_config: { nodes: 3 }
disk: { sync_ms: 0 }
network_assumptions: { latency_ms: 10 }
duration: 1s
seed: 1
invariants: [broadcast/causal-order, broadcast/reaches-all]
schedule:
  - request n1 post text=where?
  - hold n3<-n1 Post
  - deliver n2<-n1 Post
  - request n2 post text=here!
  - run 50ms
  - deliver n3<-n1 Post
shows: [hold-back]
expect: holds
