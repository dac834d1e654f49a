name: raft-membership, flawed
protocol: ./raft-membership.mjs
cluster_config: { nodes: 4 }
options: { fixed: false }
invariants: [membership/state-machine-safety]
seed: 1
