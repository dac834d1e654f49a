name: raft-membership, fixed
protocol: ./raft-membership.mjs
cluster_config: { nodes: 4 }
options: { fixed: true }
invariants: [membership/state-machine-safety]
seed: 1
