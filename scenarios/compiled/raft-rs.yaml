# yaml-language-server: $schema=../../schema/scenario.schema.json
name: five nodes of raft-rs take snapshots and change their members
description: >
  The published Rust library, unchanged and compiled to WebAssembly by `npm run cores`. Three
  nodes begin; a search may add the others, remove one, and hand the leadership over.
protocol: ../../out/cores/raft-rs.wasm
cluster_config: { nodes: 5 }
options:
  members: 3
  snapshot_threshold: 3
  search_requests:
    - { type: change-membership, add: n4 }
    - { type: change-membership, add: n5 }
    - { type: change-membership, remove: n1 }
    - { type: transfer-leadership, to: n2 }
workload: { clients: 2, operations: register }
duration: 2s
seed: 1
expect: holds
