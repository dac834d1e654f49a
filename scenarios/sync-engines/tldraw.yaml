# yaml-language-server: $schema=../../schema/scenario.schema.json
name: tldraw's sync on connections that go silent
programs:
  server: { run: ./tldraw/server.js }
workload: { kind: replicas, adapter: ./tldraw/adapter.js, ordered: false }
faults: { kill: true, break: true, blackhole: true, one-sided-break: false }
