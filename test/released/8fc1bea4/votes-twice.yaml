name: a node may vote twice
protocol: ./votes-twice.mjs
cluster_config: { nodes: 3 }
bounds: { crashes: 1 }
strict: true
