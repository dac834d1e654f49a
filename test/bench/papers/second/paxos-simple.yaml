name: paxos-simple, flawed
protocol: ./paxos-simple.mjs
cluster_config: { nodes: 3 }
options: { fixed: false }
invariants: [paxos/agreement]
seed: 1
