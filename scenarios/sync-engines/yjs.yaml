# yaml-language-server: $schema=../../schema/scenario.schema.json
name: Yjs over y-websocket
# The server imports LevelDB, which is a native add-on.
programs:
  server: { run: ./yjs/server.js, runtime: node }
workload: { kind: replicas, adapter: ./yjs/adapter.js, ordered: true }
faults:
  break: [replica]
  one-sided-break: [replica]
  stall: [replica]
  partition: [replica]
  pause: [replica]
  kill: [replica]
