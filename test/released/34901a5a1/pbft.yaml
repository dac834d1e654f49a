name: PBFT tolerates a liar
protocol: pbft
cluster_config: { nodes: 4 }
network_assumptions: { byzantine: [n4] }
workload: { clients: 1, limit: 1 }
duration: 200ms
seed: 1
faults: [{ at: 0ms, byzantine: n4, behaviours: [equivocate] }]
