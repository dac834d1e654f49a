# yaml-language-server: $schema=../../schema/scenario.schema.json
name: automerge-repo over WebSocket
programs:
  server: { run: ./automerge/server.js }
workload: { kind: replicas, adapter: ./automerge/adapter.js, ordered: true }
faults:
  break: [replica]
  one-sided-break: [replica]
  stall: [replica]
  partition: [replica]
  pause: [replica]
  kill: [replica]
