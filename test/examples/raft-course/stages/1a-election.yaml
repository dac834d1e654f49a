name: 'Stage 1: leader election'
description: >
  Hint: read §5.2 and the RequestVote box of Figure 2. A server votes once in each term. A higher term
  makes any server a follower. A leader keeps its followers by heartbeats.
programs:
  raft:
    run: ../server.ts
    count: 3
    env: { SERVERS: 'raft-1,raft-2,raft-3' }
always: ./rules.ts
invariants:
  - raft/election-safety
  - raft/liveness
  - always/a-leader-stays
  - programs/no-uncaught-error
skip:
  - always/equal-logs-give-equal-counters
  - always/applied-entries-are-compacted
  - raft/leader-append-only
  - raft/log-matching
  - raft/leader-completeness
  - raft/state-machine-safety
faults:
  partition: true
  one-way: true
  loss: true
  delay: true
  duplicate: true
  reorder: true
duration: 6s
seed: 1
strict: true
