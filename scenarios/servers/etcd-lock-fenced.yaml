# yaml-language-server: $schema=../../schema/scenario.schema.json
name: a fencing token makes a lock in etcd safe
description: Each write is a transaction that requires the revision at which its lock was created.
programs:
  etcd: { run: etcd }
  app: { run: ./clients/lock-worker.ts, count: 2, env: { FENCED: 1 } }
always: ./clients/rules.ts
sometimes: ./clients/rules.ts
faults: { pause: [app] }
machine: mild
duration: 12s
