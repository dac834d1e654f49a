name: mongo-pull, fixed
protocol: ./mongo-pull.mjs
cluster_config: { nodes: 3 }
options: { fixed: true }
workload: { clients: 3, operations: register }
consistency_requirement: linearizable
invariants: [history/linearizable]
seed: 1
disk: { sync_ms: 0 }
schedule:
  - fire c3 invoke
  - fire n3 election
  - deliver n2<-n3 RequestVote
  - deliver n3<-n2 Vote
  - deliver n3<-c3 put
  # n2 votes in term 2, and then pulls from the primary of term 1
  - deliver n1<-n3 RequestVote
  - fire n1 election
  - deliver n2<-n1 RequestVote
  - deliver n1<-n2 Vote
  - deliver n2<-n3 Heartbeat
  - deliver n3<-n2 Pull
  - deliver n2<-n3 Entries
  - deliver n3<-n2 UpdatePosition
  - deliver n3<-n1 Heartbeat
  - run 1s
after_schedule: stop
