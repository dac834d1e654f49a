name: a decision without votes, which was only a warning
protocol: ./unvoted.mjs
cluster_config: { nodes: 3 }
duration: 1s
seed: 1
