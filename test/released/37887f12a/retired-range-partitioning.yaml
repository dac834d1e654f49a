name: range-partitioning with bugs that only a replay could switch on
protocol: range-partitioning
cluster_config: { nodes: 3 }
workload: { clients: 1, limit: 1 }
earlier_bugs: [ranges-one-redirect, ranges-forwards-multiply]
duration: 400ms
seed: 1
