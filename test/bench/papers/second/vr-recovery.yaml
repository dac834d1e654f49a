name: vr-recovery, flawed
protocol: ./vr-recovery.mjs
cluster_config: { nodes: 3 }
options: { fixed: false }
workload: { clients: 3, operations: register }
consistency_requirement: linearizable
invariants: [history/linearizable]
seed: 1
