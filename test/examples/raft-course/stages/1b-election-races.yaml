name: 'Stage 1: leader election on a slow network'
description: >
  Hint: read §5.1 and §5.2. A reply may arrive in a later term than its request, or twice. A candidate
  counts each voter once, and only votes of its current term.
programs:
  raft:
    run: ../server.ts
    count: 3
    env: { SERVERS: 'raft-1,raft-2,raft-3' }
invariants:
  - raft/election-safety
  - programs/no-uncaught-error
faults: [loss, duplicate, delay]
network_assumptions: { latency_ms: 150, spread: 1 }
duration: 3s
seed: 1
