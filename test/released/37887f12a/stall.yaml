name: a leader never frees its quota
protocol: raft
cluster_config: { nodes: 3 }
options: { heartbeat_ms: 1000, election_timeout_ms: [2000, 3000] }
mutants: [quota-leak]
