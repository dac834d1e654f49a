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
      ETCD_MAX_REQUEST_BYTES: &limit 20000
      ETCD_EXPERIMENTAL_WATCH_PROGRESS_NOTIFY_INTERVAL: 300ms
      ETCD_EXPERIMENTAL_SNAPSHOT_CATCHUP_ENTRIES: 5
    vary:
      ETCD_SNAPSHOT_COUNT: [5, 30, 100000]
      ETCD_ELECTION_TIMEOUT: [500, 1000]
      ETCD_PRE_VOTE: [true, false]
      ETCD_BACKEND_BATCH_INTERVAL: [100ms, 2s]
      ETCD_BACKEND_BATCH_LIMIT: [3, 10000, 10000]
      ETCD_EXPERIMENTAL_COMPACTION_BATCH_LIMIT: [2, 1000]
  client:
    {
      run: client,
      env: { MEMBERS: 'etcd-1,etcd-2,etcd-3', MAX_REQUEST_BYTES: *limit, WITHOUT: '' },
    }
client: ./client.ts
always: ./rules.ts
eventually: ./rules.ts
sometimes: ./rules.ts
describe: ./rules.ts
faults: [crash, kill, pause, partition, disk]
machine: linux
duration: 10s
recovery_time: 30s
# The open bugs of etcd 3.5.30. The notes name their cases in repeat.sh.
known:
  - invariant: always/refused-write
    key: a Txn that reads an unavailable revision
    note: refused-write, https://github.com/etcd-io/etcd/issues/18667
  - invariant: always/refused-write
    key: replies disagree after a Txn that reads an unavailable revision
    note: refused-write, https://github.com/etcd-io/etcd/issues/18667
  - invariant: always/compaction
    key: Txn refuses a negative revision
    note: negative-revision, https://github.com/etcd-io/etcd/issues/13871
    continue: true
  - invariant: always/watch-starts
    key: a write overlaps the creation
    note: watch-starts, an event from before the revision of the creation
    continue: true
  - invariant: always/equal-hashes
    key: a revision without keys
    note: equal-hashes, the hash changes while a compaction runs
    continue: true
  - invariant: always/lease-lasts
    key: after overlapping changes of members
    note: lease-lasts-single, an expired lease is renewed and then revoked
    continue: true
  - invariant: always/snapshot-ends
    key: empty chunks
    note: snapshot-ends, after an error in reading the database
    continue: true
  - invariant: programs/comes-back
    key: etcd is never ready after an interrupted first start
    message: failed to publish local member
    note: first-start, https://github.com/etcd-io/etcd/issues/12578
  - invariant: always/membership
    key: isLearner after MemberUpdate
    note: member-update, https://github.com/etcd-io/etcd/issues/21694
    continue: true
  - invariant: always/lease-is-found
    key: LeaseTimeToLive in an outdated term
    note: lease-is-found, a deposed leader answers
    continue: true
  - invariant: always/lease-is-found
    key: LeaseKeepAlive in an outdated term
    note: lease-is-renewed, a deposed leader answers
    continue: true
  - invariant: always/lease-is-found
    key: LeaseTimeToLive just before an election
    note: restarted-leader, which answers before it has caught up
    continue: true
