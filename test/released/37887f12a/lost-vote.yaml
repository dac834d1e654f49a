name: a node forgets its vote in a restart
protocol: raft
cluster_config: { nodes: 3 }
mutants: [vote-not-persisted]
invariants: [raft/election-safety]
strict: '0.14.0'
