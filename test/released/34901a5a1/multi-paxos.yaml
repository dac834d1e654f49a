name: Multi-Paxos with a list of invariants
protocol: multi-paxos
cluster_config: { nodes: 3 }
workload: { clients: 1, limit: 6 }
invariants: [history/linearizable]
strict: true
duration: 700ms
seed: 1
