# yaml-language-server: $schema=../../../schema/scenario.schema.json
name: the clocks of two of three Redis servers jump, and a lock expires early
programs:
  redis: { run: redis, count: 3, options: { append_only: always } }
  worker: { run: ../lock/worker.ts, count: 2, env: { REDIS: 'redis-1,redis-2,redis-3' } }
always: ../lock/rules.ts
duration: 2s
seed: 1
faults:
  - { at: 0ms, clock-step: { nodes: redis-1, by: -1500ms }, for: 412ms }
  - { at: 0ms, clock-step: { nodes: redis-2, by: -1500ms }, for: 412ms }
expect: { always/at-most-one-worker-holds-the-lock: violates }
