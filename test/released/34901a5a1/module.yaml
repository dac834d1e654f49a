name: a choice is announced before it is durable
protocol: ./module.mjs
cluster_config: { nodes: 3 }
