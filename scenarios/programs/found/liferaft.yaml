# yaml-language-server: $schema=../../../schema/scenario.schema.json
name: three servers elect a leader with the liferaft package
description: A search finds a restart after which two servers lead the same term.
programs:
  raft: { run: ../liferaft/server.ts, count: 3, env: { SERVERS: 'raft-1,raft-2,raft-3' } }
always: ../liferaft/rules.ts
duration: 2s
cluster_config:
  nodes: 3
network_assumptions:
  loss: 0
  duplicate: 0
  partition_probability: 0
disk:
  sync_ms: 0
seed: 1/7
schedule:
  - fire raft-3 wake
  - deliver raft-1<-raft-3 Connect
  - deliver raft-3<-raft-1 Accept
  - deliver raft-1<-raft-3 Data
  - deliver raft-3<-raft-1 Connect
  - deliver raft-1<-raft-3 Accept
  - deliver raft-3<-raft-1 Data
  - crash raft-1
  - restart raft-1
  - fire raft-2 wake
  - deliver raft-1<-raft-2 Connect
  - deliver raft-2<-raft-1 Accept
  - deliver raft-1<-raft-2 Data
  - deliver raft-2<-raft-1 Connect
  - deliver raft-1<-raft-2 Accept
  - deliver raft-2<-raft-1 Data
after_schedule: stop
expect:
  always/at-most-one-server-leads-in-a-term: violates
