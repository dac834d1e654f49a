protocol: ./coaty.js
cluster_config: { nodes: 3 }
seed: 1
