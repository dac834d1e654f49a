# yaml-language-server: $schema=../../schema/scenario.schema.json
name: PouchDB with live replication over HTTP
programs:
  server: { run: ./pouchdb/server.js }
workload: { kind: replicas, adapter: ./pouchdb/adapter.js, ordered: false }
faults: [break]
duration: 3s
