name: a candidate needs no up-to-date log
protocol: raft
cluster_config: { nodes: 3 }
mutants: [vote-skip-log-check]
