# yaml-language-server: $schema=../../schema/scenario.schema.json
name: TinyBase over a reconnecting WebSocket
programs:
  server: { run: ./tinybase/server.js }
workload: { kind: replicas, adapter: ./tinybase/adapter.js, ordered: false }
faults:
  break: [replica]
  one-sided-break: [replica]
  stall: [replica]
  partition: [replica]
  pause: [replica]
  kill: [replica]
