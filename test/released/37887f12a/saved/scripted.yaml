name: a candidate needs no up-to-date log
protocol: raft
cluster_config: { nodes: 3 }
mutants: [ vote-skip-log-check ]
network_assumptions:
  loss: 0
  duplicate: 0
  partition_probability: 0
disk:
  sync_ms: 0
seed: run/4209516816
schedule:
  - fire n2 election
  - fire n3 election
  - deliver n1<-n3 RequestVote
  - deliver n3<-n1 RequestVoteReply
  - request n3 put key=x value=16
  - deliver n1<-n3 AppendEntries
  - deliver n1<-n3 AppendEntries
  - deliver n3<-n1 AppendEntriesReply term=1 ok match=2
  - fire n2 election
  - deliver n3<-n2 RequestVote term=2 last=0/0
  - deliver n2<-n3 RequestVoteReply
after_schedule: stop
expect:
  raft/leader-completeness: violates
