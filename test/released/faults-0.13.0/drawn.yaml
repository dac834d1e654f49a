protocol: raft
cluster_config: { nodes: 3 }
workload: { clients: 1 }
faults: [loss]
duration: 500ms
seed: 1
