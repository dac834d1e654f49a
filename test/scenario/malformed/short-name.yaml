name: ''
protocol: raft
cluster_config: { nodes: 3 }
