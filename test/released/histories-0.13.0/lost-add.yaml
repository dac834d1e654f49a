name: an addition is lost
protocol: ./lost-add.mjs
cluster_config: { nodes: 1 }
workload: { clients: 3, operations: { kind: counter, keys: 3 } }
consistency_requirement: sequential
duration: 700ms
seed: 1
