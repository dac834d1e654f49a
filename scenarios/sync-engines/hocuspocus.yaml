# yaml-language-server: $schema=../../schema/scenario.schema.json
name: Hocuspocus with its documents in files
programs:
  server: { run: ./hocuspocus/server.js }
workload: { kind: replicas, adapter: ./hocuspocus/adapter.js, ordered: true }
