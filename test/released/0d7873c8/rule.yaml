name: a false rule of Raft
protocol: raft
cluster_config: { nodes: 3 }
always: ./rules.mjs
