name: a node forgets its vote in a restart
protocol: raft
cluster_config: { nodes: 3 }
mutants: [ vote-not-persisted ]
invariants: [ raft/election-safety ]
strict: '0.14.0'
network_assumptions:
  loss: 0
  duplicate: 0
  partition_probability: 0
disk:
  sync_ms: 0
seed: run/7
schedule:
  - fire n1 election
  - deliver n3<-n1 RequestVote
  - deliver n1<-n3 RequestVoteReply
  - fire n2 election
  - crash n3
  - restart n3
  - deliver n3<-n2 RequestVote
  - deliver n2<-n3 RequestVoteReply
after_schedule: stop
expect:
  raft/election-safety: violates
