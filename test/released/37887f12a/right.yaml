name: Raft without a bug
protocol: raft
cluster_config: { nodes: 3 }
