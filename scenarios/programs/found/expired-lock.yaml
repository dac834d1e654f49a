# yaml-language-server: $schema=../../../schema/scenario.schema.json
name: three workers compete for one lock with the redlock package
description: >
  A search finds a worker that waits longer than the lock's lifetime, and then receives a lock that
  has already expired.
programs:
  redis: { run: redis }
  worker: { run: ../lock/patient.ts, count: 3 }
always: ../lock/expiry.ts
network_assumptions: { latency_ms: 3, loss: 0, duplicate: 0, partition_probability: 0 }
duration: 4s
cluster_config:
  nodes: 3
disk:
  sync_ms: 0
seed: 1/3
schedule:
  - fire worker-2 wake
  - deliver redis<-worker-1 Connect
  - deliver worker-1<-redis Accept
  - deliver redis<-worker-1 EVALSHA
  - deliver worker-1<-redis Reply
  - deliver redis<-worker-1 EVAL
  - deliver worker-1<-redis Reply
after_schedule: stop
expect:
  always/a-lock-has-not-expired-when-it-is-handed-out: violates
