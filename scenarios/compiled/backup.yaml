# yaml-language-server: $schema=../../schema/scenario.schema.json
name: a primary written in C replicates writes before they are on its disk
description: >
  backup.c, compiled to WebAssembly. Nothing crashes in this run, so it passes. A search finds the
  bug by crashing the primary before a write is durable. The option `mended` fixes the bug, and the
  search then finds nothing.
protocol: ./backup.wasm
cluster_config: { nodes: 3 }
workload: { clients: 2, operations: register }
duration: 1s
seed: 1
expect: holds
