# yaml-language-server: $schema=../../schema/scenario.schema.json
name: Logux with its log in memory
programs:
  server: { run: ./logux/server.js }
workload: { kind: replicas, adapter: ./logux/adapter.js, ordered: false }
faults: [kill, break, partition, pause]
