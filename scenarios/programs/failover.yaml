# yaml-language-server: $schema=../../schema/scenario.schema.json
name: a Redis failover loses a write that the primary has acknowledged
description: >
  A partition isolates the app with the primary, which keeps acknowledging writes. Sentinel promotes
  the replica, which has none of them. When the app reaches the new primary, it gets an invoice
  number that it has already used.
programs:
  primary: { run: redis }
  replica: { run: redis, options: { replica_of: 'primary:6379' } }
  sentinel: { run: sentinel, options: { name: main, primary: 'primary:6379' } }
  app: { run: ./failover/app.ts }
always: ./failover/rules.ts
network_assumptions: { latency_ms: 3 }
duration: 20s
seed: 1
faults:
  - { at: 1500ms, partition: [[app, primary], [replica, sentinel]], for: 3s }
expect: { always/no-invoice-number-is-used-twice: violates }
