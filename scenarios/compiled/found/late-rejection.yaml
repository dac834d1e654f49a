# yaml-language-server: $schema=../../../schema/scenario.schema.json
name: a rejection that was overtaken ends the leader of cowsql/raft
protocol: ../../../out/cores/cowsql-raft.wasm
cluster_config: { nodes: 3 }
network_assumptions: { fifo: false }
disk: { sync_ms: 0 }
duration: 2s
seed: 1/2
schedule:
  - fire n3 election
  - deliver n2<-n3 RequestVote
  - deliver n3<-n2 RequestVoteResult
  - deliver n1<-n3 AppendEntries
  - deliver n3<-n1 AppendEntriesResult
  - request n3 put key=k1 value=3
  - request n3 put key=k1 value=4
  - deliver n1<-n3 AppendEntries term=2 prev=2/2 +1 commit=1
  - fire n2 election
  - deliver n1<-n3 AppendEntries
  - deliver n3<-n1 AppendEntriesResult term=2 rejected=0 last=2
  - deliver n1<-n3 AppendEntries
  - deliver n3<-n1 AppendEntriesResult term=2 rejected=3 last=2
  - deliver n3<-n1 AppendEntriesResult
after_schedule: stop
expect:
  core/does-not-trap: violates
