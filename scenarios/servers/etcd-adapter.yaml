# yaml-language-server: $schema=../../schema/scenario.schema.json
name: etcd keeps registers linearizable under the ready workload
description: It needs `apt-get install etcd-server`.
programs:
  etcd: { run: etcd, count: 3 }
workload: { kind: register, adapter: ./clients/etcd-adapter.ts, rate: 10 }
faults: [partition, pause, crash, kill, break]
duration: 6s
