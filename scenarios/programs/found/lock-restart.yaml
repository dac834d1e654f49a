# yaml-language-server: $schema=../../../schema/scenario.schema.json
name: one of three Redis servers restarts, and two workers hold the lock
programs:
  redis: { run: redis, count: 3 }
  worker: { run: ../lock/worker.ts, count: 2, env: { REDIS: 'redis-1,redis-2,redis-3' } }
always: ../lock/rules.ts
duration: 2s
seed: 4
faults:
  - { at: 100ms, crash: redis-1, for: 1ms }
expect: { always/at-most-one-worker-holds-the-lock: violates }
