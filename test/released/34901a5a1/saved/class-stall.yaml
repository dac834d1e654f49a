name: a class announces its decision only once
protocol: ../impatient.mjs
cluster_config: { nodes: 3 }
invariants:
  - liveness/every-member-decides
  - raft/election-safety
  - consensus/agreement
disk:
  sync_ms: 0
network_assumptions:
  loss: 0
  duplicate: 0
  partition_probability: 0
seed: run/2
schedule:
  - isolate n2
  - request n1 put key=y value=1
  - heal partitions
  - crash n3
  - request {leader} put key=progress value=1
  - run 200ms
  - request n1 put key=progress value=2
  - run 200ms
  - request {leader} put key=progress value=3
  - run 200ms
  - request n2 put key=progress value=4
  - run 400ms
  - request {leader} put key=progress value=5
  - run 1s
  - request n1 put key=progress value=6
  - run 2s
  - request {leader} put key=progress value=7
  - run 2s
  - request n2 put key=progress value=8
  - run 2s
  - request {leader} put key=progress value=9
  - run 4s
  - request n1 put key=progress value=10
  - run 4s
  - request {leader} put key=progress value=11
  - run 4s
expect:
  liveness/every-member-decides: violates
duration: 20s
# Schism wrote this scenario, and replaces it unless it is edited (bbaf5e15337c5cdd).
