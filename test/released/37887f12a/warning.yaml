name: a stall that no named check looks for
protocol: ./impatient.mjs
cluster_config: { nodes: 3 }
