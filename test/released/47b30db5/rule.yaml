name: a rule that reads the time
protocol: raft
cluster_config: { nodes: 3 }
always: ./rules.mjs
