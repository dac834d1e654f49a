name: a held vote arrives after time has passed without an event
protocol: raft
cluster_config: { nodes: 3 }
disk: { sync_ms: 0 }
seed: 1
schedule:
  - fire n1 election
  - hold n2<-n1 RequestVote
  - run 70ms
  - deliver n2<-n1 RequestVote
after_schedule: stop
