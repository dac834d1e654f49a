name: a stall that no named check looks for
protocol: ../impatient.mjs
cluster_config: { nodes: 3 }
stop_at_warning: "idle-member-stays-behind: liveness/idle-members-catch-up"
invariants:
  - liveness/idle-members-catch-up
  - raft/election-safety
  - consensus/agreement
network_assumptions:
  loss: 0
  duplicate: 0
  partition_probability: 0
disk:
  sync_ms: 0
seed: run/4
schedule:
  - request n1 put key=x value=32
  - drop n3<-n1 Decided
  - crash n2
expect:
  liveness/idle-members-catch-up: violates
duration: 15s
