name: three nodes cannot tolerate two Byzantine nodes
protocol: raft
cluster_config: { nodes: 3, failure_tolerance: 2 }
network_assumptions: { byzantine: true }
