name: half of the nodes count as a quorum
protocol: raft
cluster_config: { nodes: 4 }
mutants: [quorum-half]
duration: 1s
