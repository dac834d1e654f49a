# Version 0.1.0 names the events of this run so, as the viewer saves them.
name: 'a search for 2pc-yes-not-logged: A participant votes yes before the vote is on its disk.'
protocol: two-phase-commit
options:
  patience: 1
cluster_config:
  nodes: 2
disk:
  sync_ms: 0.5
workload:
  clients: 1
  operations: list-append
mutants:
  - 2pc-yes-not-logged
invariants:
  - transactions/validity
  - transactions/atomicity
network_assumptions:
  loss: 0
  duplicate: 0
  partition_probability: 0
seed: museum 4/3
schedule:
  - c1 invoke
  - n2<-c1 txn#e64cf48d
  - n2 disk
  - n1<-n2 Execute#99b60cb1
  - n2<-n1 Executed#962a304c
  - n1<-n2 Prepare#82b6f8d4
  - n2<-n1 Prepared#b564d272
  - n2 disk
after_schedule: stop
expect:
  transactions/validity: violates
