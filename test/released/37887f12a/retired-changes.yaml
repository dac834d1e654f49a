name: the test of a regression file that has retired keys among its changes
protocol: ./class.mjs
cluster_config: { nodes: 4 }
network_assumptions: { byzantine: [n4] }
