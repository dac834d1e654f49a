# yaml-language-server: $schema=../../schema/scenario.schema.json
name: Hocuspocus with its documents in files
programs:
  server: { run: ./hocuspocus/server.js }
workload: { kind: replicas, adapter: ./hocuspocus/adapter.js, ordered: true }
faults:
  break: [replica]
  one-sided-break: [replica]
  stall: [replica]
  partition: [replica]
  pause: [replica]
  kill: [replica]
