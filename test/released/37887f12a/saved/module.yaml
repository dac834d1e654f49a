name: a choice is announced before it is durable
protocol: ../module.mjs
cluster_config: { nodes: 3 }
network_assumptions: { shared_messages: false, loss: 0, duplicate: 0, partition_probability: 0 }
strict: '0.14.0'
seed: run/0
schedule:
  - fire n1 choose
  - crash n1
  - deliver n2<-n1 Chosen
  - restart n1
  - fire n1 choose
after_schedule: stop
expect:
  nodes/one-value: violates
