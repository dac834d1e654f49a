name: a class chooses again after a restart
protocol: ./class.mjs
cluster_config: { nodes: 3 }
strict: '0.14.0'
