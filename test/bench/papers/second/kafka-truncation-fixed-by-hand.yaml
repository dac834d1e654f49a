name: kafka-truncation, fixed
protocol: ./kafka-truncation.mjs
cluster_config: { nodes: 3 }
options: { fixed: true }
workload: { clients: 3, operations: { kind: register, reads: 0 } }
invariants: [kafka/committed-stays]
seed: 1
disk: { sync_ms: 0 }
schedule:
  - fire c1 invoke
  - fire c3 invoke
  - deliver n3<-c3 put
  - deliver c3<-n3 LEADER_NOT_FOUND
  - deliver n2<-c3 put
  - deliver n2<-n3 Fetch
  - deliver n3<-n2 Records
  - deliver n2<-n3 Fetch
  - deliver c3<-n2 ok
  # n3 restarts before it learns the high watermark, and is then elected
  - crash n3
  - restart n3
  - fire n1 session/n2
  - deliver n3<-n1 LeaderAndIsr
  - deliver n3<-c1 put
  - run 1s
after_schedule: stop
