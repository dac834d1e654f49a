# yaml-language-server: $schema=../../schema/scenario.schema.json
name: proposers, acceptors and learners may be different nodes
description: >
  n1 and n2 are proposers; n3, n4 and n5 are acceptors; and n1, n2 and n6 are learners. Paxos Made
  Simple, §2.1, defines the three roles, which a process may combine. One proposer and one acceptor
  crash, and the rest continue. Note that the acceptors store proposals but do not apply them.
protocol: multi-paxos
options:
  proposers: [n1, n2]
  acceptors: [n3, n4, n5]
  learners: [n1, n2, n6]
cluster_config: { nodes: 6 }
network_assumptions: { latency_ms: 5 }
workload: { clients: 2 }
duration: 6s
seed: 1
faults:
  - { at: 2s, crash: '{leader}', for: 2s }
  - { at: 3s, crash: n4, for: 2s }
expect: holds
