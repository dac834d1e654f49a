# yaml-language-server: $schema=../../../schema/scenario.schema.json
name: a leader of raft-rs that has removed itself panics at its next commit
protocol: ../../../out/cores/raft-rs.wasm
cluster_config: { nodes: 3 }
options: { members: 3, snapshot_threshold: 3, step_down: false }
disk: { sync_ms: 0 }
seed: 1/4
schedule:
  - fire n1 election
  - deliver n2<-n1 RequestVote
  - deliver n1<-n2 RequestVoteResponse
  - deliver n3<-n1 Append
  - deliver n2<-n1 Append
  - deliver n1<-n2 AppendResponse
  - request n1 change-membership remove=n1
  - deliver n1<-n3 AppendResponse
  - deliver n2<-n1 Append term=2 index=2 +1 commit=2
  - deliver n3<-n1 Append
  - request n1 put x 1
  - deliver n3<-n1 Append
  - deliver n1<-n3 AppendResponse
  - deliver n2<-n1 Append term=2 index=3 +1 commit=2
  - deliver n1<-n2 AppendResponse term=2 index=4 commit=2
  - deliver n1<-n3 AppendResponse
after_schedule: stop
expect:
  core/does-not-trap: violates
