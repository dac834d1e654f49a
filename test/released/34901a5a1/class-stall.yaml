name: a class announces its decision only once
protocol: ./impatient.mjs
cluster_config: { nodes: 3 }
invariants: [liveness/every-member-decides]
