protocol: ./liferaft.js
cluster_config: { nodes: 5 }
# It stores nothing.
bounds: { restarts: 0 }
seed: 1
network_assumptions: { duplicate: 0.3 }
duration: 1s
