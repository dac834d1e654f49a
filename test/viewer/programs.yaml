name: a Raft of three Node.js programs
programs:
  raft:
    run: ../bench/reports/programs/raft/server.mjs
    count: 3
    env: { TRANSPORT: udp, SERVERS: 'raft-1,raft-2,raft-3' }
faults: []
duration: 1s
seed: 1
