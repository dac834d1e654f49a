# yaml-language-server: $schema=../../schema/scenario.schema.json
name: five nodes of cowsql/raft, on links that may reorder
description: >
  The published C library, unchanged and compiled to WebAssembly by `npm run cores`. This run
  passes. A search finds that an answer which is overtaken ends the leader by a failed assertion.
protocol: ../../out/cores/cowsql-raft.wasm
cluster_config: { nodes: 5 }
network_assumptions: { fifo: false }
workload: { clients: 2, operations: register }
duration: 2s
seed: 1
expect: holds
