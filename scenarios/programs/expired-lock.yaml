# yaml-language-server: $schema=../../schema/scenario.schema.json
name: three workers compete for one lock with the redlock package
description: >
  A search finds a worker that waits longer than the lock's lifetime, and then receives a lock that
  has already expired.
programs:
  redis: { run: redis }
  worker: { run: ./lock/patient.ts, count: 3 }
always: ./lock/expiry.ts
network_assumptions: { latency_ms: 3 }
duration: 1s
seed: 1
