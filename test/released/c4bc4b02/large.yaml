name: a cluster so large that its trace has no states
protocol: multi-paxos
options: { acceptors: [n1, n2, n3], proposers: [n1], reads: lease }
cluster_config: { nodes: 100 }
workload: { clients: 1, limit: 2 }
duration: 400ms
seed: 1
