name: commit-over-raft with bugs that only a replay could switch on
protocol: commit-over-raft
cluster_config: { nodes: 3 }
workload: { clients: 1, limit: 1 }
earlier_bugs: [txn-one-redirect]
duration: 700ms
seed: 1
