name: a shard that has only read is not told to commit
violated: transactions/decision-is-durable
possible: 100
scenario:
  cluster_config:
    nodes: 3
  protocol: two-phase-commit
  options:
    patience: 1
    termination: cooperative
  disk:
    sync_ms: 0
  workload:
    clients: 2
    operations: list-append
seed: 107/run 3343
steps:
  - { identity: fault duplicate#ee863b63, fault: { kind: duplicate, ppm: 100000 } }
  - c2 invoke
  - c1 invoke
  - n2<-c1 txn#973a1cdd
  - n2<-c2 txn#9b6577ce
  - n1<-n2 Execute#83695e94
  - n1<-n2 Execute#47f696fa
  - n2<-n1 Executed#55fc6f8c
  - n2<-n1 Refused#2ab8c5cb
  - n1<-n2 Execute#51e2b94c
  - n2 backoff/n2.1.2
  - { identity: n2<-n1 Executed#8da19cef, nth: 1 }
  - n1<-n2 Execute#b237b89b
  - n2<-n1 Refused#b7ecfa60
  - n1<-n2 Prepare#ac07e8c7
  - n2 backoff/n2.1.3
  - { identity: n2<-n1 Prepared#b564d272, nth: 1 }
  - n1<-n2 Commit#15048c4d
  - n1<-n2 Execute#5cdb19e9
  - c1<-n2 ok#e736e856
  - c1 invoke
  - n2<-n1 Executed#10b0c491
  - n3<-c1 txn#2caec295
  - n1<-n2 Execute#5a1f32fd
  - n2<-n3 Execute#d5e1f326
  - n3<-n2 Executed#9699b109
  - n2<-n1 Executed#4e3f0b58
  - n2<-n3 Execute#a3fb9916
  - n1<-n2 Prepare#42d43715
  - n3<-n2 Executed#98765d89
  - n2<-n1 Prepared#05d0a1d9
  - n1<-n3 Execute#b39f782f
  - n1<-n2 Commit#f040c7a5
  - c2<-n2 ok#826def54
  - n3<-n1 Refused#8244a9eb
  - n3 backoff/n3.1.1
  - c2 invoke
  - n2<-n3 Execute#7d67d304
  - { identity: n2<-n3 Abort#ca158ae7, nth: 1 }
  - n3 tick
  - n2<-c2 txn#fe95eedd
  - n3<-n2 Executed#4d899c11
  - n1<-n2 Execute#23fd07e3
  - n2<-n3 Execute#68b69b20
  - n2<-n1 Executed#48fa3013
  - n3<-n2 Executed#70b0f4b4
  - {
      identity: fault clock-drift#c83bc394,
      fault: { kind: clock-drift, nodes: [n2], ppm: -100000 },
    }
  - n2 backoff/n2.1.5
  - n1<-n2 Execute#b38b7d60
  - n1<-n3 Execute#cb4241bd
  - n2<-n1 Executed#ac15f6a8
  - n3<-n1 Executed#81fd5acb
  - n2<-n3 Prepare#c6734838
  - n2 backoff/n2.1.6
  - n3 tick
  - n1<-n3 Prepare#e89596bc
  - n3<-n2 Prepared#c59aca6c
  - n1<-n2 Execute#e5a1d140
  - n3<-n1 Prepared#0ecea0c8
  - n2<-n1 Executed#923d5966
  - n2<-n3 Commit#79f8417f
  - c1<-n3 ok#b6e168da
  - c1 invoke
  - n2 backoff/n2.1.7
  - n3<-c1 txn#899317ff
  - n1<-n3 Execute#7a24547e
  - n1<-n2 Execute#8897f58c
  - { identity: n3<-n1 Executed#84f68791, nth: 1 }
  - n3 tick
  - n2<-n3 Execute#74b8df42
  - n2<-n1 Executed#3df24120
  - n1<-n2 Execute#e5dff517
  - n3<-n2 Refused#bbdb6f5e
  - n3 backoff/n3.1.3
  - n1<-n3 Execute#1d516c6f
  - n2<-n1 Executed#8db4d970
  - n1<-n2 Prepare#97984d96
  - n2<-n1 Prepared#d76dbae1
  - n3<-n1 Executed#e4aeb255
  - n2<-n3 Execute#4d65c94b
  - n3 tick
  - n3<-n2 Executed#a1e25010
  - n1<-n3 Execute#2d069d44
  - n1 tick
  - n3<-n1 Executed#456d1b98
  - n1<-n3 Prepare#d4d3a11a
  - n3<-n1 Prepared#c2e8a0d0
  - n3 tick
  - { identity: n2<-n3 Prepare#08b1c3fd, nth: 1 }
  - n3<-n2 Prepared#b4c17759
  - c1<-n3 ok#32e7e646
  - n2<-n3 Commit#592a677f
  - c1 invoke
  - n3<-c1 txn#7d8344e5
  - n3<-n1 Inquire#26ad5c1e
  - n2<-n3 Execute#a69d1940
  - n3<-n2 Executed#6dd7b084
  - n2<-n3 Prepare#fcf62f9d
  - n3<-n2 Acknowledge#3400eb2f
  - n3<-n2 Prepared#ac71efa1
  - n1<-n3 Commit#592a677f
