name: a decision without votes, which was only a warning
protocol: ../unvoted.mjs
cluster_config: { nodes: 3 }
duration: 1s
stop_at_warning: voting-rule-broken
network_assumptions:
  loss: 0
  duplicate: 0
  partition_probability: 0
disk:
  sync_ms: 0
seed: run/4209516816
schedule:
  - fire n3 push
after_schedule: stop
expect: violates
