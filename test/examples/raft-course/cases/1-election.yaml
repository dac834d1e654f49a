name: 'Stage 1: cases of an election'
description: >
  Hint: the report names the rule that your server broke. cases/1-election.ts has what the others did.
programs:
  raft:
    run: ../server.ts
    env: { SERVERS: 'raft,b:7001,c:7002,d:7003,e:7004' }
  peers: { run: ./1-election.ts, hosts: [b, c, d, e, client] }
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
faults: {}
machine: mild
network_assumptions: { latency_ms: 1, spread: 0 }
duration: 1s
seed: 1
strict: true
