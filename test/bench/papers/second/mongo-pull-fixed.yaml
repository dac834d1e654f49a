name: mongo-pull, fixed
protocol: ./mongo-pull.mjs
cluster_config: { nodes: 3 }
options: { fixed: true }
workload: { clients: 3, operations: register }
consistency_requirement: linearizable
invariants: [history/linearizable]
seed: 1
