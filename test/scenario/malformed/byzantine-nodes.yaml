name: four nodes tolerate one Byzantine node, not two
protocol: raft
cluster_config:
  nodes: 5
  failure_tolerance: 2
network_assumptions: { byzantine: true }
