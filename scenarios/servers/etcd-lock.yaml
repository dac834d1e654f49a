# yaml-language-server: $schema=../../schema/scenario.schema.json
name: a lock in etcd without a fencing token has two holders
description: >
  The lock is a key with a lease. The lease of a paused holder expires, another worker takes the
  lock, and both book the same number. etcd-lock-fenced.yaml has the fix.
programs:
  etcd: { run: etcd }
  app: { run: ./clients/lock-worker.ts, count: 2 }
always: ./clients/rules.ts
sometimes: ./clients/rules.ts
faults: { pause: [app] }
machine: mild
duration: 12s
