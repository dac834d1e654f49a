name: a node forgets its vote in a restart
protocol: raft
cluster_config: { nodes: 3 }
mutants: [vote-not-persisted]
