name: 'Stage 3: persistent votes'
description: >
  Hint: read §5.2 and the persistent state in Figure 2. Save currentTerm and votedFor before you send a
  message that depends on them, and load both after a crash.
programs:
  raft:
    run: ../server.ts
    count: 3
    env: { SERVERS: 'raft-1,raft-2,raft-3' }
invariants:
  - raft/election-safety
  - programs/no-uncaught-error
skip:
  - raft/leader-append-only
  - raft/log-matching
  - raft/leader-completeness
  - raft/state-machine-safety
faults: [crash]
network_assumptions: { latency_ms: 80, spread: 1 }
duration: 3s
seed: 1
strict: true
