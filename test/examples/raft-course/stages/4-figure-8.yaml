name: 'Stage 4: Figure 8'
description: >
  Hint: read §5.4.2 and Figure 8. An entry of an earlier term is not committed just because a
  majority has it. Count replicas only for entries of your own term.
programs:
  raft:
    run: ../server.ts
    count: 3
    env: { SERVERS: 'raft-1,raft-2,raft-3', MAX_ENTRIES: 1 }
  client:
    run: ../client.ts
    env: { SERVERS: 'raft-1,raft-2,raft-3' }
invariants:
  - raft/election-safety
  - raft/leader-append-only
  - raft/log-matching
  - raft/leader-completeness
  - raft/state-machine-safety
  - raft/committed-entry-stays
  - raft/commit-on-majority
  - programs/no-uncaught-error
skip:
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
