name: a class trusts its first node
protocol: ./trusting.mjs
cluster_config: { nodes: 4 }
network_assumptions: { byzantine: [n1] }
