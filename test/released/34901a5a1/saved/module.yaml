name: a choice is announced before it is durable
protocol: ../module.mjs
cluster_config: { nodes: 3 }
network_assumptions:
  loss: 0
  duplicate: 0
  partition_probability: 0
seed: run/0
schedule:
  - fire n1 choose
  - crash n1
  - restart n1
  - fire n1 choose
  - deliver n2<-n1 Chosen
after_schedule: stop
expect:
  nodes/one-value: violates
# Schism wrote this scenario, and replaces it unless it is edited (a4e60ea7066ecf9c).
