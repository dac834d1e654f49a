# The shortest run of the grader: a retried add is in the log twice.
name: 'Stage 6: linearizable clients'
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
always: ../stages/rules.ts
invariants:
  - always/equal-logs-give-equal-counters
allowed_faults:
  partition: true
  one-way: true
  loss: true
  delay: true
  duplicate: true
  reorder: true
  crash: raft
duration: 3s
strict: true
machine: mild
slow_nodes: true
cluster_config:
  nodes: 5
network_assumptions:
  loss: 0
  duplicate: 0
  partition_probability: 0
disk:
  sync_ms: 0
seed: '1979041463'
schedule:
  - fire client-1 wake
  - fire raft-1 wake
  - deliver raft-3<-raft-1 Datagram
  - deliver raft-1<-raft-3 Datagram
  - deliver raft-1<-client-1 Datagram
  - deliver raft-2<-raft-1 Datagram#bd2a401c
  - deliver raft-1<-raft-2 Datagram
  - deliver client-1<-raft-1 Datagram
  - fire client-1 wake
  - deliver raft-1<-client-1 Datagram
  - fire client-1 wake
  - deliver raft-1<-client-1 Datagram
  - deliver raft-3<-raft-1 Datagram#81873bf8
  - deliver raft-1<-raft-3 Datagram
  - fire raft-1 wake
  - deliver raft-3<-raft-1 Datagram :7000
    {"type":"AppendEntries","term":1,"prevLogIndex":4,"prevLogTe…
after_schedule: stop
