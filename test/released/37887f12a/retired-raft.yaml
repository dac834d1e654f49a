name: Raft with every retired key
protocol: raft
cluster_config: { nodes: 3 }
workload: { clients: 1 }
mutants: [vote-not-persisted]
earlier_bugs: [learner-outruns-voters]
earlier_faults: true
retry: { earlier_client: true }
strict: '0.13.0'
