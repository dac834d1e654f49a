name: paxos-simple, fixed
protocol: ./paxos-simple.mjs
cluster_config: { nodes: 3 }
options: { fixed: true }
invariants: [paxos/agreement]
seed: 1
