name: a rule that every election breaks
protocol: raft
cluster_config: { nodes: 3 }
always: ./rules.mjs
