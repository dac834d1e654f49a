name: paxos-simple, fixed
protocol: ./paxos-simple.mjs
cluster_config: { nodes: 3 }
options: { fixed: true }
invariants: [paxos/agreement]
seed: 1
disk: { sync_ms: 0 }
schedule:
  - fire n1 propose
  - deliver n1<-n1 Prepare
  - deliver n2<-n1 Prepare
  - deliver n1<-n1 Promise
  - deliver n1<-n2 Promise
  - fire n2 propose
  - deliver n1<-n2 Prepare
  - deliver n2<-n2 Prepare
  - deliver n2<-n1 Promise
  - deliver n2<-n2 Promise
  - deliver n2<-n2 Accept
  - deliver n3<-n2 Accept
  - deliver n2<-n2 Accepted
  - deliver n2<-n3 Accepted
  # The accept request of ballot 1 comes late
  - deliver n3<-n1 Accept
  - fire n3 propose
  - deliver n1<-n3 Prepare
  - deliver n3<-n3 Prepare
  - deliver n3<-n1 Promise
  - deliver n3<-n3 Promise
  - deliver n1<-n3 Accept ballot=3
  - deliver n3<-n3 Accept ballot=3
  - deliver n3<-n1 Accepted ballot=3
  - deliver n3<-n3 Accepted ballot=3
after_schedule: stop
