# yaml-language-server: $schema=../../schema/scenario.schema.json
name: the Raft of etcd takes snapshots and changes its members
description: >
  The published Go library, unchanged and compiled to WebAssembly by `npm run cores`. Three of four
  nodes begin; a search may add the fourth, remove one, and transfer leadership.
protocol: ../../out/cores/etcd.wasm
cluster_config: { nodes: 4 }
options:
  members: 3
  snapshot_threshold: 3
  max_message_bytes: 0
  search_requests:
    - { type: change-membership, add: n4 }
    - { type: change-membership, remove: n1 }
    - { type: transfer-leadership, to: n2 }
workload: { clients: 2, operations: register }
duration: 2s
seed: 1
expect: holds
