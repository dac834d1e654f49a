name: 'Stage 1: leader election on a slow network'
description: >
  Hint: read §5.1 and §5.2. A reply may arrive in a later term than its request, or twice. A candidate
  counts each voter once, and only votes of its current term.
programs:
  raft:
    run: ../server.ts
    # Of three servers, a candidate needs only one other vote, so counting it twice does no harm.
    count: 5
    env: { SERVERS: 'raft-1,raft-2,raft-3,raft-4,raft-5' }
invariants:
  - raft/election-safety
  - programs/no-uncaught-error
skip:
  - raft/leader-append-only
  - raft/log-matching
  - raft/leader-completeness
  - raft/state-machine-safety
faults:
  - { at: 0ms, duplicate: 0.3 }
allowed_faults: [loss, duplicate, delay]
network_assumptions: { latency_ms: 150, spread: 1 }
duration: 3s
seed: 1
strict: true
