# yaml-language-server: $schema=../../schema/scenario.schema.json
name: RxDB with its WebSocket replication
programs:
  server: { run: ./rxdb/server.js }
workload: { kind: replicas, adapter: ./rxdb/adapter.js, ordered: false }
faults:
  break: [replica]
  one-sided-break: [replica]
  stall: [replica]
  partition: [replica]
  pause: [replica]
  kill: [replica]
