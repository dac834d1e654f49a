# yaml-language-server: $schema=../../../schema/scenario.schema.json
name: a heartbeat of its earlier term ends the leader of cowsql/raft
protocol: ../../../out/cores/cowsql-raft.wasm
cluster_config: { nodes: 3 }
network_assumptions: { fifo: false }
disk: { sync_ms: 0 }
duration: 2s
seed: 1/6
schedule:
  - fire n1 election
  - deliver n3<-n1 RequestVote
  - deliver n1<-n3 RequestVoteResult
  - fire n2 election
  - fire n2 election
  - deliver n2<-n1 AppendEntries
  - deliver n1<-n2 AppendEntriesResult
  - fire n1 election
  - deliver n2<-n1 RequestVote term=4 last=1/1
  - deliver n1<-n2 RequestVoteResult
  - deliver n3<-n1 AppendEntries term=4 prev=1/1 +0 commit=1
  - deliver n1<-n3 AppendEntriesResult
  - fire n1 heartbeat
  - fire n1 heartbeat
  - deliver n3<-n1 AppendEntries
  - deliver n1<-n3 AppendEntriesResult
after_schedule: stop
expect:
  core/does-not-trap: violates
