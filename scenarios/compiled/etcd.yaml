# yaml-language-server: $schema=../../schema/scenario.schema.json
name: etcd's Raft library takes snapshots and changes its membership
description: >
  The published Go library, unmodified and compiled to WebAssembly by `npm run build:wasm`. The cluster
  starts with three of four nodes. A search may add the fourth, remove one, and transfer leadership.
protocol: ../../out/wasm/etcd.wasm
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
