# yaml-language-server: $schema=../../schema/scenario.schema.json
name: the clocks of two of three Redis servers jump ahead, and a lock ends early
description: >
  Redis forgets a lock when its own clock says so. Clocks jump when they are set by hand, or by NTP after
  a long time without it.
programs:
  redis: { run: redis, count: 3, options: { append_only: always } }
  worker: { run: ./lock/worker.ts, count: 2, env: { REDIS: 'redis-1,redis-2,redis-3' } }
always: ./lock/rules.ts
network_assumptions: { latency_ms: 3 }
duration: 4s
seed: 1
faults:
  - { at: 100ms, clock-step: { nodes: [redis-1, redis-2], by: 1s } }
expect: { always/at-most-one-worker-holds-the-lock: violates }
