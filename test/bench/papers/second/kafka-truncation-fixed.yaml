name: kafka-truncation, fixed
protocol: ./kafka-truncation.mjs
cluster_config: { nodes: 3 }
options: { fixed: true }
workload: { clients: 3, operations: { kind: register, reads: 0 } }
invariants: [kafka/committed-stays]
seed: 1
