# The shortest run of the grader: a follower takes a snapshot in a later term than that of its last entry.
name: 'Stage 5: snapshots'
programs:
  raft:
    run: ../server.ts
    count: 3
    env: { SERVERS: 'raft-1,raft-2,raft-3', SNAPSHOT_EVERY: 3 }
  client:
    run: ../client.ts
    env: { SERVERS: 'raft-1,raft-2,raft-3' }
independent_of_time: [always/equal-logs-give-equal-counters]
always: ../stages/rules.ts
eventually: ../stages/progress.ts
invariants:
  - raft/log-matching
duration: 6s
strict: true
allowed_faults:
  partition: true
  one-way: true
  loss: true
  delay: true
  duplicate: true
  reorder: true
  crash: raft
machine: mild
slow_nodes: true
cluster_config:
  nodes: 4
network_assumptions:
  loss: 0
  duplicate: 0
  partition_probability: 0
disk:
  sync_ms: 0
seed: '1042227386'
schedule:
  - fire client wake
  - fire raft-2 wake
  - deliver raft-1<-raft-2 Datagram
  - deliver raft-2<-raft-1 Datagram
  - deliver raft-2<-client Datagram
  - deliver raft-1<-raft-2 Datagram#0427ca17
  - deliver raft-2<-raft-1 Datagram
  - deliver client<-raft-2 Datagram
  - fire client wake
  - deliver raft-2<-client Datagram
  - deliver raft-1<-raft-2 Datagram :7000
    {"type":"AppendEntries","term":1,"prevLogIndex":2,"prevLogTe…
  - deliver raft-3<-raft-2 Datagram#772aff38
  - deliver raft-2<-raft-3 Datagram
  - fire raft-1 wake
  - deliver raft-2<-raft-1 Datagram :7000
    {"type":"RequestVote","term":2,"lastLogIndex":3,"lastLogTerm…
  - fire raft-2 wake
  - deliver raft-1<-raft-2 Datagram :7000
    {"type":"RequestVote","term":3,"lastLogIndex":3,"lastLogTerm…
  - deliver raft-2<-raft-1 Datagram :7000
    {"type":"RequestVoteReply","term":3,"voteGranted":true,"from…
  - deliver raft-1<-raft-2 Datagram :7000
    {"type":"AppendEntries","term":3,"prevLogIndex":3,"prevLogTe…
after_schedule: stop
