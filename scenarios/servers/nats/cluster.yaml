# yaml-language-server: $schema=../../../schema/scenario.schema.json
name: three NATS servers keep the promises of JetStream
description: No machine loses power, so any build and any sync_interval has to pass.
programs:
  nats:
    run: nats
    count: 3
    under_test: true
    options:
      jetstream:
        '2.9': 'key: $KEY, max_outstanding_catchup: $CATCHUP'
        '2.10': 'sync_interval: $SYNC'
    vary:
      GOMAXPROCS: [1, 1, 2]
      KEY: &keys ['""', '""', '""', encrypted]
      CATCHUP: [1024, 32MB]
      SYNC: ['"1s"', '"2m"']
  app:
    run: ./client/main.ts
    env: { NATS: 'nats-1,nats-2,nats-3', LOAD_SECONDS: 16 }
    # It draws the same value as the servers, and so knows whether they encrypt.
    vary: { KEY: *keys }
always: ./rules.ts
eventually: ./rules.ts
sometimes: ./rules.ts
faults: { kill: [nats], stop: [nats], pause: [nats], partition: true, break: [nats] }
duration: 24s
# Replicas compare what consumers still want only every 120 to 150 s.
recovery_time: 200s
# The open bugs of NATS 2.15.1. The notes name their cases in repeat.sh.
known:
  - invariant: always/no-lost-message
    key: interest of a consumer whose setup was interrupted, after a restart
    note: lost-consumer, which takes its messages with it
  - invariant: always/no-evicted-message
    key: evicted, after a restart
    note: old-value, see https://github.com/nats-io/nats-server/issues/8505
  - invariant: always/no-purged-message
    key: purged up to a sequence among deletions, without a restart
    note: purge, messages return after further deletions
  - invariant: always/no-purged-message
    key: purged up to a sequence among deletions, after a restart
    note: purge, in a run that also has a restart
  - invariant: always/ack-survives-restart
    key: after a restart
    note: ack, which is confirmed before it is written
    continue: true
  - invariant: always/deduplication
    key: across a restore
    note: restore, which forgets the ids
    continue: true
  - invariant: always/ack-floor
    key: with ack_policy all, after the removal of a later message
    note: ack-all, the removal counts as an acknowledgement
  - invariant: always/no-lost-message
    key: with ack_policy all, after the removal of a later message
    note: ack-all, in a stream with interest retention
  - invariant: eventually/replicas-agree
    key: counts after a failed deletion, with replicas
    note: failed-delete, which a replica replays
  - invariant: eventually/replicas-agree
    key: counts after a purge with keep, with replicas
    note: keep, https://github.com/nats-io/nats-server/pull/4213
  - invariant: always/no-lost-message
    key: interest retention, with replicas
    note: interest, the stream's leader learns late of a consumer
  - invariant: eventually/replicas-agree
    key: counts after a message that precedes its consumers, with replicas
    note: late-replica, which keeps a message that the others have dropped
  - invariant: eventually/retention
    key: interest behind a message at max_deliver, with replicas
    note: leaderless-ack, the message stays
  - invariant: eventually/retention
    key: workqueue behind a message at max_deliver, with replicas
    note: leaderless-queue, the message stays
  - invariant: eventually/replicas-agree
    key: counts behind a message at max_deliver, with replicas
    note: leaderless-replica, only a replica that catches up drops the message
  - invariant: eventually/replicas-agree
    key: counts after a raised limit, with replicas
    note: late-limit, a replica still evicts by the old limit
  - invariant: always/reply-fields
    key: first_seq after a purge up to a sequence among deletions
    note: first-sequence, which names a deleted message
  - invariant: eventually/get-by-subject
    key: no last message after the removal of later ones
    note: the symptom of last-of-subject
