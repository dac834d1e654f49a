name: a class forgets its choice
protocol: ./forgets.mjs
cluster_config: { nodes: 3 }
