# yaml-language-server: $schema=../../../schema/scenario.schema.json
name: a worker is paused for longer than its lock lasts
programs:
  redis: { run: redis, count: 3, options: { append_only: always } }
  worker: { run: ../lock/worker.ts, count: 2, env: { REDIS: 'redis-1,redis-2,redis-3' } }
always: ../lock/rules.ts
duration: 2s
seed: 7
faults:
  - { at: 100ms, pause: worker-2, for: 1333ms }
expect: { always/at-most-one-worker-holds-the-lock: violates }
