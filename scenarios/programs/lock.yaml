# yaml-language-server: $schema=../../schema/scenario.schema.json
name: two workers take turns with a lock on three Redis servers
description: >
  The workers take turns using the redlock package, with three Redis servers that have no
  persistence. A worker holds the lock if two of the servers have granted it. A server that restarts
  forgets its grant, so the two crashes below let both workers hold the lock.
programs:
  redis: { run: redis, count: 3 }
  worker: { run: ./lock/worker.ts, count: 2, env: { REDIS: 'redis-1,redis-2,redis-3' } }
always: ./lock/rules.ts
network_assumptions: { latency_ms: 3 }
duration: 4s
seed: 3
faults:
  - { at: 300ms, crash: redis-1, for: 20ms }
  - { at: 310ms, crash: redis-2, for: 20ms }
expect: { always/at-most-one-worker-holds-the-lock: violates }
