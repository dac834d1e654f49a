name: a rule that every election breaks
protocol: raft
cluster_config: { nodes: 1 }
always: ../rules.mjs
network_assumptions:
  loss: 0
  duplicate: 0
  partition_probability: 0
disk:
  sync_ms: 0
seed: run/4209516816
schedule:
  - fire n1 election
after_schedule: stop
expect:
  always/leaderless: violates
# Schism wrote this scenario, and replaces it unless it is edited (731cbf9ad904f736).
