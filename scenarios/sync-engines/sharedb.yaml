# yaml-language-server: $schema=../../schema/scenario.schema.json
name: ShareDB over a reconnecting WebSocket
programs:
  server: { run: ./sharedb/server.js }
workload: { kind: replicas, adapter: ./sharedb/adapter.js, ordered: true }
faults:
  break: [replica]
  one-sided-break: [replica]
  stall: [replica]
  partition: [replica]
  pause: [replica]
  kill: [replica]
