name: raft-membership, fixed
protocol: ./raft-membership.mjs
cluster_config: { nodes: 4 }
options: { fixed: true }
invariants: [membership/state-machine-safety]
seed: 1
disk: { sync_ms: 0 }
schedule:
  - fire n1 election
  - deliver n2<-n1 RequestVote
  - deliver n3<-n1 RequestVote
  - deliver n1<-n2 Vote
  - deliver n1<-n3 Vote
  - request n1 change-membership remove=n4
  - fire n2 election
  - deliver n3<-n2 RequestVote
  - deliver n4<-n2 RequestVote
  - deliver n2<-n3 Vote
  - deliver n2<-n4 Vote
  - request n2 change-membership remove=n1
  - fire n2 heartbeat
  - deliver n4<-n2 Append
  - deliver n4<-n2 Append
  - deliver n2<-n4 Appended
  - deliver n2<-n4 Appended
  - deliver n1<-n2 RequestVote
  - fire n1 election
  - deliver n3<-n1 RequestVote term=3
  - deliver n1<-n3 Vote
  - run 2s
after_schedule: stop
