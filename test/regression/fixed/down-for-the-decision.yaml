name: a participant of three-phase commit that was down does not abort alone
violated: transactions/atomicity
possible: 85
scenario:
  cluster_config:
    nodes: 3
  protocol: three-phase-commit
  workload:
    clients: 2
  disk:
    sync_ms: 0
seed: 1/run 1793
steps:
  - c2 invoke
  - c1 invoke
  - n2<-c2 get#6fbe085d
  - n1<-n2 Execute#d2104410
  - n2<-c1 put#99e4e87d
  - n2<-n1 Executed#225eedae
  - n1<-n2 Execute#bb8dc988
  - { identity: fault crash#b835d751, fault: { kind: crash, nodes: [n1] }, at: 36417 }
  - n1<-n2 Prepare#fd88534b
  - n2<-n1 Refused#2ab8c5cb
  - n2 backoff/n2.1.2
  - n2<-n1 Waiting#8c0fa649
  - n1<-n2 Abort#d6135f42
  - n1<-n2 Execute#6be59d2e
  - n2 tick
  - n1<-n2 Prepare#fd88534b
  - n1<-n2 Execute#6be59d2e
  - n2 tick
  - n1<-n2 Execute#6be59d2e
  - n1<-n2 Prepare#fd88534b
  - n2 tick
  - n1<-n2 Prepare#fd88534b
  - n1<-n2 Execute#6be59d2e
  - { identity: fault restart#5f84be50, fault: { kind: restart, nodes: [n1] }, at: 202251 }
  - n2 tick
  - n1<-n2 Execute#6be59d2e
  - n1<-n2 Prepare#fd88534b
  - n2<-n1 Executed#adb14031
  - n2<-n1 Refused#31d2f89c
  - n2 backoff/n2.1.1
  - n1<-n2 Prepare#3c3cd13a
  - { identity: fault crash#b835d751, fault: { kind: crash, nodes: [n1] }, at: 278467 }
  - n1<-n2 Execute#4d972b0b
  - n1<-n2 Abort#20293e02
  - n2<-n1 Prepared#d8cf1e55
  - n1<-n2 PreCommit#8d6c4359
  - n2 tick
  - n1<-n2 PreCommit#8d6c4359
  - n1<-n2 Execute#4d972b0b
  - n2 tick
  - n1<-n2 Execute#4d972b0b
  - n1<-n2 PreCommit#8d6c4359
  - n2 tick
  - n1<-n2 PreCommit#8d6c4359
  - n1<-n2 Execute#4d972b0b
  - n2 tick
  - n1<-n2 PreCommit#8d6c4359
  - n1<-n2 Execute#4d972b0b
  - n2 tick
  - n2 backoff/n2.1.4
  - n1<-n2 Abort#e0560323
  - c1<-n2 ok#28ccf987
  - n1<-n2 Commit#4eb0d168
  - n1<-n2 Execute#0b4b354b
  - c1 invoke
  - n2<-c1 get#b03b1dac
  - n1<-n2 Execute#49b52aa1
  - n2 tick
  - n1<-n2 Execute#49b52aa1
  - n1<-n2 Commit#4eb0d168
  - n1<-n2 Execute#0b4b354b
  - n2 tick
  - n1<-n2 Execute#49b52aa1
  - n1<-n2 Commit#4eb0d168
  - n1<-n2 Execute#0b4b354b
  - n2 tick
  - n1<-n2 Commit#4eb0d168
  - { identity: fault restart#5f84be50, fault: { kind: restart, nodes: [n1] }, at: 740846 }
  - { identity: fault crash#4a0e054f, fault: { kind: crash, nodes: [n2] }, at: 740846 }
  - n1<-n2 Execute#0b4b354b
  - n1<-n2 Execute#49b52aa1
  - n2<-n1 Waiting#818b39ba
  - n2<-n1 Waiting#792853b0
  - n2<-n1 Refused#a5b97b1b
  - n2<-n1 Refused#c3951259
  - n1 tick
  - n2<-n1 Inquire#7c605483
  - n1 tick
  - n2<-n1 Inquire#7c605483
  - n1 tick
  - n2<-n1 Inquire#7c605483
  - n1 tick
  - n2<-n1 Inquire#7c605483
  - c2 timeout
  - n1 tick
