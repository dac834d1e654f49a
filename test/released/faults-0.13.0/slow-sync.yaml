protocol: raft
cluster_config: { nodes: 3 }
faults:
  - { at: 0s, for: 1s, disk: { nodes: [n1, n2, n3], problem: slow, by: 9s } }
duration: 6s
seed: 1
