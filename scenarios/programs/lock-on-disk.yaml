# yaml-language-server: $schema=../../schema/scenario.schema.json
name: two of three Redis servers restart, and remember who holds the lock
description: >
  The same as lock.yaml, but each server persists a change before it replies. Restarts are then
  harmless, and a search finds the faults that still break the lock.
programs:
  redis: { run: redis, count: 3, options: { append_only: always } }
  worker: { run: ./lock/worker.ts, count: 2, env: { REDIS: 'redis-1,redis-2,redis-3' } }
always: ./lock/rules.ts
network_assumptions: { latency_ms: 3 }
duration: 4s
seed: 1
faults:
  - { at: 300ms, crash: redis-1, for: 20ms }
  - { at: 310ms, crash: redis-2, for: 20ms }
