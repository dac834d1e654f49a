# yaml-language-server: $schema=../../schema/scenario.schema.json
name: a worker stands still for longer than its lock lasts, and goes on with its work
description: >
  The servers keep every lock on disk, and nobody crashes. A machine that swaps, a long garbage
  collection or a laptop that is closed are enough.
programs:
  redis: { run: redis, count: 3, options: { append_only: always } }
  worker: { run: ./lock/worker.ts, count: 2, env: { REDIS: 'redis-1,redis-2,redis-3' } }
always: ./lock/rules.ts
network_assumptions: { latency_ms: 3 }
duration: 4s
seed: 1
faults:
  - { at: 100ms, pause: [worker-1], for: 1500ms }
expect: { always/at-most-one-worker-holds-the-lock: violates }
