name: a run of more than 20,000 events, of which the last go wrong
protocol: raft
mutants: [quorum-half]
cluster_config: { nodes: 4 }
workload: { clients: 3 }
duration: 25s
seed: 1
faults:
  - { at: 20s, partition: [[n1, n2], [n3, n4]] }
