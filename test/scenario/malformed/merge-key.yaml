protocol: raft
cluster_config: { nodes: 3 }
faults:
  - &first { at: 1s, crash: n1 }
  - { <<: *first, at: 2s }
