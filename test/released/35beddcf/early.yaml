name: a choice is announced before it is durable
protocol: ./early.mjs
cluster_config: { nodes: 3 }
bounds: { crashes: 1, losses: 0 }
