name: vr-recovery, flawed
protocol: ./vr-recovery.mjs
cluster_config: { nodes: 3 }
options: { fixed: false }
workload: { clients: 3, operations: register }
consistency_requirement: linearizable
invariants: [history/linearizable]
seed: 1
disk: { sync_ms: 0 }
schedule:
  - fire c3 invoke
  - deliver n3<-c3 put
  - deliver c3<-n3 LEADER_NOT_FOUND
  # n2 calls for view 1, and forgets that
  - fire n2 suspect
  - crash n2
  - restart n2
  - deliver n1<-n2 Recovery
  - deliver n3<-n2 Recovery
  - deliver n2<-n1 RecoveryResponse
  - deliver n2<-n3 RecoveryResponse
  # n3 reports its empty log for view 1, and forgets that
  - deliver n3<-n2 StartViewChange
  - crash n3
  - restart n3
  - deliver n1<-n3 Recovery nonce=2
  - deliver n2<-n3 Recovery nonce=2
  - deliver n3<-n1 RecoveryResponse
  - deliver n3<-n2 RecoveryResponse
  # View 0 confirms a write, and view 1 starts without it
  - deliver n1<-c3 put
  - deliver n3<-n1 Prepare
  - deliver n1<-n3 PrepareOk
  - deliver c3<-n1 ok
  - deliver n2<-n3 StartViewChange
  - deliver n2<-n3 DoViewChange
  - deliver n1<-n2 StartView view=1 commit=0
  - deliver n3<-n2 StartView view=1 commit=0
  - skip 21ms
  - fire c3 invoke
  - deliver n1<-c3 get
  - deliver c3<-n1 LEADER_NOT_FOUND
  - deliver n2<-c3 get
  - deliver n3<-n2 Prepare
  - deliver n2<-n3 PrepareOk
  - deliver c3<-n2 ok
after_schedule: stop
expect: { history/linearizable: violates }
