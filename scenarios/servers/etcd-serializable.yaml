# yaml-language-server: $schema=../../schema/scenario.schema.json
name: a serializable read of etcd is stale
description: >
  A member answers a serializable read from its own state, which may lack a write that another
  member has confirmed. etcd.yaml has the default reads, which are linearizable.
programs:
  etcd: { run: etcd, count: 3 }
  app: { run: ./clients/register.ts, count: 2, env: { READS: serializable } }
faults: [partition]
machine: mild
duration: 4s
