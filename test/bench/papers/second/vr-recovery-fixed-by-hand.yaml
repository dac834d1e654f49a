name: vr-recovery, fixed
protocol: ./vr-recovery.mjs
cluster_config: { nodes: 3 }
options: { fixed: true }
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
  - deliver n1<-c3 put
  - deliver n3<-n1 Prepare
  # n2 is still recovering, so with f=1 the second crash must wait
  - run 1500ms
  - crash n3
  - restart n3
  - run 2s
after_schedule: stop
