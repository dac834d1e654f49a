name: ''
protocol: rafft
cluster_config: { nodes: 2, failure_tolerance: 1 }
network_assumptions: { latncy_ms: 10 }
duration: 10
faults:
  - { at: 1s, crash: n3 }
  - { at: 1s, partition: [[n1], [n1, n2]] }
expect: { holds }
