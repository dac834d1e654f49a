# yaml-language-server: $schema=../../schema/scenario.schema.json
name: the ready workload finds that serializable reads of etcd are stale
description: A member answers such a read alone, as documented. It needs `apt-get install etcd-server`.
programs:
  etcd: { run: etcd, count: 3 }
workload:
  kind: register
  adapter: ./clients/etcd-adapter.ts
  env: { READS: serializable }
  rate: 10
faults: [partition, pause, crash, kill, break]
duration: 6s
