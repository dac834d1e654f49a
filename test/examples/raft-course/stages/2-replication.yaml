name: 'Stage 2: log replication'
description: >
  Hint: read §5.3, §5.4.1 and the AppendEntries box of Figure 2. Check prevLogTerm. Delete entries
  only where they conflict, because an old message may arrive late. Vote only for a log that is as
  up-to-date as yours. Commit by the rule of §5.4.2.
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
eventually: ./progress.ts
invariants:
  - raft/election-safety
  - raft/leader-append-only
  - raft/log-matching
  - raft/leader-completeness
  - raft/state-machine-safety
  - raft/committed-entry-stays
  - raft/commit-on-majority
  - raft/liveness
  - always/equal-logs-give-equal-counters
  - eventually/every-server-catches-up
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
duration: 6s
seed: 1
strict: true
