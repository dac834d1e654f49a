name: hotstuff-indirect, flawed
protocol: ./hotstuff-indirect.mjs
cluster_config: { nodes: 4 }
options: { fixed: false }
network_assumptions: { byzantine: true }
invariants: [hotstuff/agreement]
seed: 1
