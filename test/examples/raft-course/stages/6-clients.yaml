name: 'Stage 6: linearizable clients'
description: >
  Hint: read §8. Apply a retried command only once, also after a snapshot, and give it its first
  answer. A copy of a command may arrive after later commands of its client. A leader may have been
  replaced without knowing it, so it cannot answer a read from its own state alone.
programs:
  raft:
    run: ../server.ts
    count: 3
    env: { SERVERS: 'raft-1,raft-2,raft-3', SNAPSHOT_EVERY: 3 }
  client:
    run: ../client.ts
    count: 2
    env: { SERVERS: 'raft-1,raft-2,raft-3' }
independent_of_time: [always/equal-logs-give-equal-counters, programs/linearizable]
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
  - programs/linearizable
  - programs/no-uncaught-error
skip:
  - always/a-leader-stays
  - always/applied-entries-are-compacted
  - programs/operations-end
faults:
  - { at: 0ms, replay-old: { probability: 0.3, between: [client-1, client-2] } }
allowed_faults:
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
