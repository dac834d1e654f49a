name: consistent-hashing with bugs that only a replay could switch on
protocol: consistent-hashing
cluster_config: { nodes: 3 }
workload: { clients: 1, limit: 1 }
earlier_bugs: [ring-quorum-not-recounted]
duration: 100ms
seed: 1
