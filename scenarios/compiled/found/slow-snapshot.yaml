# yaml-language-server: $schema=../../../schema/scenario.schema.json
name: raft-rs campaigns while a snapshot is being written, and panics
protocol: ../../../out/cores/raft-rs.wasm
cluster_config: { nodes: 4 }
options: { members: 3, snapshot_threshold: 3, await_snapshot: false }
duration: 2s
seed: 1/4
schedule:
  - fire n2 election
  - deliver n2 disk
  - deliver n3<-n2 RequestVote
  - deliver n3 disk
  - deliver n2<-n3 RequestVoteResponse
  - deliver n1<-n2 Append
  - deliver n1 disk
  - deliver n2<-n1 AppendResponse
  - request n2 change-membership add=n4
  - deliver n1<-n2 Append term=2 index=2 +1 commit=1
  - deliver n1 disk
  - deliver n2 disk
  - deliver n2 disk
  - deliver n2<-n1 AppendResponse
  - deliver n4<-n2 Append
  - deliver n4 disk
  - deliver n2<-n4 AppendResponse
  - deliver n4<-n2 Snapshot
  - fire n4 election
after_schedule: stop
expect:
  core/does-not-trap: violates
