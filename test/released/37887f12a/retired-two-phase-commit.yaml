name: two-phase-commit with bugs that only a replay could switch on
protocol: two-phase-commit
cluster_config: { nodes: 3 }
workload: { clients: 1, limit: 1 }
earlier_bugs: [commit-reader-refuses]
duration: 100ms
seed: 1
