# yaml-language-server: $schema=../../../schema/scenario.schema.json
name: a single etcd keeps the guarantees of its API
description: README.md beside this file lists the operations and the rules.
programs:
  etcd:
    run: etcd
    under_test: true
    # A build ignores the variables that it does not know.
    env:
      ETCD_STRICT_RECONFIG_CHECK: false
      ETCD_EXPERIMENTAL_WATCH_PROGRESS_NOTIFY_INTERVAL: 300ms
    vary:
      ETCD_SNAPSHOT_COUNT: [5, 30, 100000]
      ETCD_ELECTION_TIMEOUT: [500, 1000]
      ETCD_BACKEND_BATCH_INTERVAL: [100ms, 2s]
      ETCD_BACKEND_BATCH_LIMIT: [3, 10000, 10000]
      ETCD_EXPERIMENTAL_COMPACTION_BATCH_LIMIT: [2, 1000]
  client: { run: client, env: { MEMBERS: etcd, WITHOUT: '' } }
client: ./client.ts
always: ./rules.ts
eventually: ./rules.ts
sometimes: ./rules.ts
describe: ./rules.ts
faults: [crash, kill, pause, disk]
machine: linux
duration: 5s
recovery_time: 30s
