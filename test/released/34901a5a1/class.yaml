name: a class chooses again after a restart
protocol: ./class.mjs
cluster_config: { nodes: 3 }
