protocol: ./tinyraft.js
cluster_config: { nodes: 3 }
seed: 1
