# yaml-language-server: $schema=../../schema/scenario.schema.json
name: three workers wait for one lock by the published redlock
description: >
  Nothing goes wrong here, and the run holds. A search finds who waits for longer than a lock lasts,
  and then gets one whose time is over.
programs:
  redis: { run: redis }
  worker: { run: ./lock/patient.ts, count: 3 }
always: ./lock/expiry.ts
network_assumptions: { latency_ms: 3 }
duration: 1s
seed: 1
