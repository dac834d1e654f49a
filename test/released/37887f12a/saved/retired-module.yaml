name: a module with every retired key
protocol: ../module.mjs
cluster_config: { nodes: 3 }
network_assumptions: { shared_messages: true, loss: 0, duplicate: 0, partition_probability: 0 }
disk: { mixed_states: true }
seed: run/7
schedule:
  - fire n1 choose
  - crash n1
  - restart n1
  - deliver n2<-n1 Chosen
  - fire n1 choose
after_schedule: stop
expect:
  nodes/one-value: violates
