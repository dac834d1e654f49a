name: 'Stage 5: snapshots'
description: >
  Hint: read §7 and Figure 13. Compact the log after host.snapshotEvery applied entries, and send
  the snapshot to a follower that needs them. Ignore a snapshot that is older than your state, and
  restore the state machine after a crash.
programs:
  raft:
    run: ../server.ts
    count: 3
    env: { SERVERS: 'raft-1,raft-2,raft-3', SNAPSHOT_EVERY: 3 }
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
  - always/applied-entries-are-compacted
  - eventually/every-server-catches-up
  - programs/no-uncaught-error
skip:
  - always/a-leader-stays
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
duration: 6s
seed: 1
strict: true
