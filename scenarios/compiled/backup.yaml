# yaml-language-server: $schema=../../schema/scenario.schema.json
name: a primary in C tells of writes that its disk does not have yet
description: >
  backup.c, compiled to WebAssembly. Nothing crashes in this run, and it passes. A search crashes
  the primary before a write is durable. With the option `mended` it finds nothing.
protocol: ./backup.wasm
cluster_config: { nodes: 3 }
workload: { clients: 2, operations: register }
duration: 1s
seed: 1
expect: holds
