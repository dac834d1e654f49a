name: 'Stage 3: cases with a crash'
description: >
  Hint: the report names the rule that your server broke. cases/3-persistence.ts has what the others did.
programs:
  raft:
    run: ../server.ts
    env: { SERVERS: 'raft,b:7001,c:7002,d:7003,e:7004' }
  peers: { run: ./3-persistence.ts, hosts: [b, c, d, e, client] }
always: ./rules.ts
invariants:
  - always/does-nothing-forbidden
  - always/does-what-is-required
  - programs/no-uncaught-error
skip:
  - always/commits-only-what-is-safe
  - always/applies-each-entry-once
  - raft/election-safety
  - raft/leader-append-only
  - raft/log-matching
  - raft/leader-completeness
  - raft/state-machine-safety
faults:
  - { at: 100ms, crash: raft, for: 10ms }
  - { at: 1s, crash: raft, for: 10ms }
allowed_faults: {}
machine: mild
network_assumptions: { latency_ms: 1, spread: 0 }
duration: 1500ms
seed: 1
strict: true
