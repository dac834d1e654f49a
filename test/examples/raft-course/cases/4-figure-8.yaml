name: 'Stage 4: the case of Figure 8'
description: >
  Hint: the report names the rule that your server broke. cases/4-figure-8.ts has what the others did.
programs:
  raft:
    run: ../server.ts
    env: { SERVERS: 'raft,b:7001,c:7002,d:7003,e:7004', MAX_ENTRIES: 1 }
  peers: { run: ./4-figure-8.ts, hosts: [b, c, d, e, client] }
always: ./rules.ts
invariants:
  - always/does-nothing-forbidden
  - always/does-what-is-required
  - always/commits-only-what-is-safe
  - always/applies-each-entry-once
  - programs/no-uncaught-error
skip:
  - raft/election-safety
  - raft/leader-append-only
  - raft/log-matching
  - raft/leader-completeness
  - raft/state-machine-safety
faults: {}
machine: mild
network_assumptions: { latency_ms: 1, spread: 0 }
duration: 1200ms
seed: 1
strict: true
