name: the primary crashes under load
protocol: pbft
cluster_config: { nodes: 4 }
workload: { clients: 2, limit: 3 }
duration: 2s
seed: 1
faults:
  - { at: 70ms, crash: n1 }
