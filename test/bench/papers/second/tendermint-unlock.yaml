name: tendermint-unlock, flawed
protocol: ./tendermint-unlock.mjs
cluster_config: { nodes: 4 }
options: { fixed: false }
network_assumptions: { byzantine: true }
invariants: [tendermint/agreement]
seed: 1
