# yaml-language-server: $schema=../../schema/scenario.schema.json
name: two workers hold one lock, for two of three Redis servers restart and forget it
description: >
  The workers take turns by the published redlock over three Redis servers that keep nothing on
  disk. Whoever has the lock in two of them has it; a server that restarts has forgotten whom it
  gave it to.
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
