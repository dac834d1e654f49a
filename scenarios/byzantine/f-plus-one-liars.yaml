# yaml-language-server: $schema=../../schema/scenario.schema.json
name: with two Byzantine nodes among four, correct replicas execute different requests
description: >
  3f + 1 = 4 replicas tolerate one Byzantine node. Here the primary and a backup collude: they send
  n3 and n4 different requests and vote for both. Each of the two correct replicas sees the required
  2f + 1 = 3 signed commits, and they execute different requests. Any two quorums overlap in f + 1
  replicas, one of which must be correct (Castro and Liskov, 1999, §3). With f + 1 Byzantine nodes,
  the whole overlap can be Byzantine.
protocol: pbft
options: { max_batch: 1 }
cluster_config: { nodes: 4, failure_tolerance: 1 }
network_assumptions: { latency_ms: 10, byzantine: true }
workload: { clients: 2, operations: { kind: register, reads: 0.3 } }
duration: 10s
seed: 1
faults:
  - { at: 500ms, byzantine: [n1, n2], behaviours: [equivocate, collude] }
invariants: [pbft/agreement]
expect: { pbft/agreement: violates }
beyond_tolerance: true
