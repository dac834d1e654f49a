name: vr-state-transfer, fixed
protocol: ./vr-state-transfer.mjs
cluster_config: { nodes: 3 }
options: { fixed: true }
workload: { clients: 3, operations: register }
bounds: { crashes: 1, restarts: 0 }
invariants: [vr/agreement]
seed: 1
disk: { sync_ms: 0 }
schedule:
  - fire c1 invoke
  - fire c3 invoke
  - deliver n3<-c3 put
  - deliver c3<-n3 LEADER_NOT_FOUND
  - deliver n1<-c3 put
  - deliver n3<-n1 Prepare
  - deliver n1<-n3 PrepareOk
  - deliver c3<-n1 ok
  # n3 hears of view 1 only by a Commit, and n1 misses its start
  - fire n2 suspect
  - deliver n1<-n2 StartViewChange
  - deliver n2<-n1 StartViewChange
  - deliver n2<-n1 DoViewChange
  - fire n2 idle
  - deliver n3<-n2 Commit
  - fire n1 suspect
  - deliver n3<-n1 StartViewChange view=2
  - deliver n1<-n3 StartViewChange
  - deliver n3<-n1 DoViewChange
  - deliver n1<-n3 StartView
  - deliver n3<-c1 put
  - deliver n1<-n3 Prepare
  - deliver n3<-n1 PrepareOk
  - run 1s
after_schedule: stop
