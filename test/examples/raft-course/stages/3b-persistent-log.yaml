name: 'Stage 3: a persistent log'
description: >
  Hint: read §5.3 and the persistent state in Figure 2. Save new entries before you acknowledge them or
  count your own copy, and load the log after a crash.
programs:
  raft:
    run: ../server.ts
    count: 3
    env: { SERVERS: 'raft-1,raft-2,raft-3' }
  client:
    run: ../client.ts
    env: { SERVERS: 'raft-1,raft-2,raft-3' }
independent_of_time: [always/equal-logs-give-equal-counters]
always: ./rules.ts
invariants:
  - raft/election-safety
  - raft/leader-append-only
  - raft/log-matching
  - raft/leader-completeness
  - raft/state-machine-safety
  - raft/committed-entry-stays
  - raft/commit-on-majority
  - always/equal-logs-give-equal-counters
  - programs/no-uncaught-error
skip:
  - always/a-leader-stays
  - always/applied-entries-are-compacted
  - programs/linearizable
  - programs/operations-end
faults:
  partition: true
  one-way: true
  loss: true
  delay: true
  duplicate: true
  reorder: true
  crash: raft
duration: 3s
seed: 1
strict: true
