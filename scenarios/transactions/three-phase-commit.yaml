# yaml-language-server: $schema=../../schema/scenario.schema.json
name: the coordinator of three-phase commit dies, and the participants finish without it
description: >
  The coordinator sends n2 a PreCommit, and crashes before n3 gets one. The participants ask each
  other. One of them is pre-committed, so all voted yes and none can have aborted. n2, the first of
  the running participants, pre-commits n3, and both commit (Skeen 1981; Bernstein, Hadzilacos and
  Goodman 1987, §7.5). No participant stays in doubt.
protocol: three-phase-commit
options: { coordinator: n1, shards: [n2, n3], placement: { x: n2, y: n3 } }
cluster_config: { nodes: 3 }
network_assumptions: { latency_ms: 5 }
disk: { sync_ms: 0 }
extra_faults: [cut-broadcast] # A search also injects this.
duration: 3s
seed: 1
schedule:
  - request n1 txn ops=append:x:1,append:y:2
  - deliver n2<-n1 Execute
  - deliver n1<-n2 Executed
  - deliver n3<-n1 Execute
  - deliver n1<-n3 Executed
  - deliver n2<-n1 Prepare
  - deliver n3<-n1 Prepare
  - deliver n1<-n2 Prepared
  - deliver n1<-n3 Prepared
  - deliver n2<-n1 PreCommit
  - drop n3<-n1 PreCommit
  - crash n1
shows: [in-doubt, terminate]
expect: holds
