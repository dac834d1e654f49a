name: an acknowledgement from before a restart makes a replica skip no delta
violated: conflict-resolution/strong-convergence
possible: 88
scenario:
  cluster_config:
    nodes: 3
  protocol: conflict-resolution
  options:
    type: pn-counter
    gossip: delta
    deltas_kept: 4
  workload:
    clients: 3
    operations: counter
    limit: 20
  disk:
    sync_ms: 0
seed: 1/5
steps:
  - c1 invoke
  - c3 invoke
  - c2 invoke
  - n3<-c2 add#9e496d54
  - c2<-n3 ok#cf374c97
  - n1<-c1 get#20280819
  - c1<-n1 ok#261d9374
  - c1 invoke
  - { identity: fault crash#b835d751, fault: { kind: crash, nodes: [n1] } }
  - { identity: fault restart#5f84be50, fault: { kind: restart, nodes: [n1] } }
  - n3 gossip
  - n1<-n3 Whole#e2461995
  - n3<-c1 get#b03b1dac
  - c1<-n3 ok#fb755f69
  - n1 gossip
  - n3 gossip
  - n1 gossip
  - c2 invoke
  - n1<-c2 add#07ef1a07
  - n3 gossip
  - c2 timeout
  - c2 retry
  - c2<-n1 ok#3ac9c1ef
  - n1<-c2 add#92b43082
  - n3 gossip
  - c3 timeout
  - c3 retry
  - n1<-c3 add#f64502de
  - n3 gossip
  - n1 gossip
  - n1 gossip
  - n3 gossip
  - n3 gossip
  - n3 gossip
  - n3 gossip
  - n2<-n3 Whole#e2461995
  - n3 gossip
  - c2 invoke
  - n3 gossip
  - c2 timeout
  - c2 retry
  - n1<-c2 add#b390ad18
  - c2<-n1 ok#173b3bee
  - { identity: fault crash#b835d751, fault: { kind: crash, nodes: [n1] } }
  - { identity: fault restart#5f84be50, fault: { kind: restart, nodes: [n1] } }
  - n1 gossip
  - n2 gossip
  - n2<-n1 Whole#73bf0de7
  - n2 gossip
  - c1 invoke
  - n1<-c1 add#df0a84ff
  - { identity: fault crash#b835d751, fault: { kind: crash, nodes: [n1] } }
  - { identity: fault restart#5f84be50, fault: { kind: restart, nodes: [n1] } }
  - n2 gossip
  - n1<-n2 Acknowledge#d6502bf7
  - n2 gossip
  - n3 gossip
  - { identity: n2<-n3 Whole#e2461995, nth: 5 }
  - { identity: n3<-n2 Acknowledge#b5903aa4, nth: 1 }
  - n2<-n3 Whole#e2461995
  - n3<-n2 Acknowledge#b5903aa4
  - n3<-n2 Acknowledge#b5903aa4
  - n2<-n3 Whole#e2461995
  - n3<-n2 Acknowledge#b5903aa4
  - n3 gossip
  - n3 gossip
  - n3 gossip
  - n3 gossip
  - n1 gossip
  - n3<-n1 Whole#8807c881
  - n1 gossip
  - n1 gossip
  - n1 gossip
  - n1 gossip
  - n1 gossip
  - n1 gossip
  - n1 gossip
  - n1 gossip
  - n1 gossip
  - n1 gossip
  - n3<-n1 Acknowledge#b5903aa4
  - n1 gossip
  - c2 invoke
  - n3<-c2 add#561bf929
  - c2<-n3 ok#0397f15f
  - n3 gossip
  - n1<-n3 Deltas#185d517e
  - n1 gossip
  - n2<-n1 Deltas#ee5162e3
