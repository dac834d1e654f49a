name: a class chooses before it has read its disk
protocol: ./loaded.mjs
cluster_config: { nodes: 3 }
