name: hotstuff-indirect, fixed
protocol: ./hotstuff-indirect.mjs
cluster_config: { nodes: 4 }
options: { fixed: true }
network_assumptions: { byzantine: true }
invariants: [hotstuff/agreement]
seed: 1
