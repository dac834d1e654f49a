name: a backup accepts two proposals for one number
protocol: pbft
cluster_config: { nodes: 4 }
network_assumptions: { byzantine: true }
mutants: [pbft-preprepare-twice]
