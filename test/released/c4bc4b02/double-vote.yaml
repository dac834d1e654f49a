name: a candidate counts a duplicated vote twice
protocol: raft
cluster_config: { nodes: 5 }
mutants: [dup-vote-count]
