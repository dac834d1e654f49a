name: kafka-truncation, flawed
protocol: ./kafka-truncation.mjs
cluster_config: { nodes: 3 }
options: { fixed: false }
workload: { clients: 3, operations: { kind: register, reads: 0 } }
invariants: [kafka/committed-stays]
seed: 1
