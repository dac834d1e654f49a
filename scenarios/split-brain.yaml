# yaml-language-server: $schema=../schema/scenario.schema.json
name: a leader cut off with a minority keeps writing, and loses what it wrote
description: >
  Five nodes elect a leader and serve three clients. Then the network is partitioned, with the
  leader and one follower on one side and three nodes on the other. The old leader is unaware of the
  partition and keeps appending writes to its log. Two of five nodes are not a majority, so none of
  those writes is committed. The other three elect a leader in a later term and keep committing. For
  a while two nodes believe that they lead. This split brain is harmless, because they lead
  different terms. When the partition heals, the old leader sees the higher term and steps down, and
  the majority's entries replace its uncommitted ones.
protocol: raft
cluster_config: { nodes: 5, failure_tolerance: 2 }
network_assumptions: { latency_ms: 10 }
consistency_requirement: linearizable
workload:
  clients: 3
  operations: { kind: register, reads: 0.3 }
  arrivals: { kind: closed, pause_min: 20ms, pause_max: 60ms }
retry: { attempt_timeout_ms: 200 }
duration: 5s
seed: 42
faults:
  # {minority} is the largest minority that includes the leader.
  - { when: leader elected, after: 1s, partition: [['{minority}'], ['{majority}']], for: 2s }
expect: holds
