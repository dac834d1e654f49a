name: tendermint-unlock, fixed
protocol: ./tendermint-unlock.mjs
cluster_config: { nodes: 4 }
options: { fixed: true }
network_assumptions: { byzantine: true }
invariants: [tendermint/agreement]
seed: 1
