# yaml-language-server: $schema=../../schema/scenario.schema.json
name: automerge-repo over WebSocket
programs:
  server: { run: ./automerge/server.js }
workload: { kind: replicas, adapter: ./automerge/adapter.js, ordered: true }
