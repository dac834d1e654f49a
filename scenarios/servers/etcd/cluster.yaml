# yaml-language-server: $schema=../../../schema/scenario.schema.json
name: three etcd members keep the guarantees of their API
description: README.md beside this file lists the operations and the rules.
programs:
  etcd:
    run: etcd
    under_test: true
    count: 3
    # A build ignores the variables that it does not know.
    env:
      ETCD_STRICT_RECONFIG_CHECK: false
      ETCD_EXPERIMENTAL_WATCH_PROGRESS_NOTIFY_INTERVAL: 300ms
      ETCD_EXPERIMENTAL_SNAPSHOT_CATCHUP_ENTRIES: 5
    vary:
      ETCD_SNAPSHOT_COUNT: [5, 30, 100000]
      ETCD_ELECTION_TIMEOUT: [500, 1000]
      ETCD_PRE_VOTE: [true, false]
      ETCD_BACKEND_BATCH_INTERVAL: [100ms, 2s]
      ETCD_BACKEND_BATCH_LIMIT: [3, 10000, 10000]
      ETCD_EXPERIMENTAL_COMPACTION_BATCH_LIMIT: [2, 1000]
  client: { run: client, env: { MEMBERS: 'etcd-1,etcd-2,etcd-3', WITHOUT: '' } }
client: ./client.ts
always: ./rules.ts
eventually: ./rules.ts
sometimes: ./rules.ts
describe: ./rules.ts
faults: [crash, kill, pause, partition, disk]
machine: linux
duration: 10s
recovery_time: 30s
