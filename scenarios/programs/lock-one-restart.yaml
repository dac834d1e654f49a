# yaml-language-server: $schema=../../schema/scenario.schema.json
name: one of three Redis servers restarts, and two workers hold the lock
description: >
  One worker cannot reach the third server, and has the lock in the two others. One of those restarts,
  and has kept nothing: it and the third server give the lock to the other worker.
programs:
  redis: { run: redis, count: 3 }
  worker: { run: ./lock/worker.ts, count: 2, env: { REDIS: 'redis-1,redis-2,redis-3' } }
always: ./lock/rules.ts
network_assumptions: { latency_ms: 3 }
duration: 4s
seed: 1
faults:
  - { at: 0ms, partition: [[worker-1], [redis-3]], for: 900ms }
  - { at: 0ms, pause: worker-2, for: 130ms }
  - { at: 100ms, crash: redis-1, for: 20ms }
expect: { always/at-most-one-worker-holds-the-lock: violates }
