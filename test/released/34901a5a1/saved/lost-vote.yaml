name: a node forgets its vote in a restart
protocol: raft
cluster_config: { nodes: 3 }
mutants: [ vote-not-persisted ]
network_assumptions:
  loss: 0
  duplicate: 0
  partition_probability: 0
disk:
  sync_ms: 0
seed: run/5
schedule:
  - fire n3 election
  - deliver n2<-n3 RequestVote
  - deliver n3<-n2 RequestVoteReply
  - crash n2
  - restart n2
  - fire n1 election
  - deliver n2<-n1 RequestVote
  - deliver n1<-n2 RequestVoteReply
after_schedule: stop
expect:
  raft/election-safety: violates
# Schism wrote this scenario, and replaces it unless it is edited (8840f2735b2b9fb5).
