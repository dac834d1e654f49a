name: a class chooses again after a restart
protocol: ../class.mjs
cluster_config: { nodes: 3 }
network_assumptions:
  loss: 0
  duplicate: 0
  partition_probability: 0
disk:
  sync_ms: 0
seed: run/4209516816
schedule:
  - fire n1 choose
  - crash n1
  - restart n1
  - fire n1 choose
after_schedule: stop
expect:
  consensus/agreement: violates
# Schism wrote this scenario, and replaces it unless it is edited (ff1a987d7e437aed).
