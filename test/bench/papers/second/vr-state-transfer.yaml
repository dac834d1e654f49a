name: vr-state-transfer, flawed
protocol: ./vr-state-transfer.mjs
cluster_config: { nodes: 3 }
options: { fixed: false }
workload: { clients: 3, operations: register }
bounds: { crashes: 1, restarts: 0 }
invariants: [vr/agreement]
seed: 1
