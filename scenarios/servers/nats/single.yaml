# yaml-language-server: $schema=../../../schema/scenario.schema.json
name: one NATS server keeps the promises of JetStream
description: No machine loses power, so any build and any sync_interval has to pass.
programs:
  nats:
    run: nats
    under_test: true
    options:
      jetstream:
        '2.9': 'key: $KEY'
        '2.10': 'sync_interval: $SYNC'
    vary:
      GOMAXPROCS: [1, 1, 2]
      KEY: &keys ['""', '""', '""', encrypted]
      SYNC: ['"1s"', '"2m"']
  app:
    run: ./client/main.ts
    env: { NATS: nats, LOAD_SECONDS: 5 }
    # It draws the same value as the servers, and so knows whether they encrypt.
    vary: { KEY: *keys }
always: ./rules.ts
eventually: ./rules.ts
sometimes: ./rules.ts
faults: { kill: [nats], stop: [nats] }
duration: 8s
recovery_time: 120s
# The open bugs of NATS 2.15.1. The notes name their cases in repeat.sh.
known:
  - invariant: always/atomic-stream-setup
    key: creation, after a restart
    note: lost-stream, a kill before meta.sum is written
  - invariant: always/atomic-stream-setup
    key: update, after a restart
    note: update, a kill before meta.sum is written
  - invariant: always/atomic-consumer-setup
    key: after a restart
    note: lost-consumer, a kill before meta.sum is written
  - invariant: always/no-lost-stream
    key: encrypted, after a restart
    note: encrypted, a kill before a block's key is written
  - invariant: programs/comes-back
    key: nats is never ready after an interrupted first start
    message: JetStream account '_test_
    note: test-file, which the health check takes for an account
  - invariant: always/no-lost-message
    key: interest of a consumer whose setup was interrupted, after a restart
    note: lost-consumer, which takes its messages with it
  - invariant: always/get-by-sequence
    key: interest of a consumer whose setup was interrupted, after a restart
    note: lost-consumer, if a get is the first to miss a message (inferred, not seen)
  - invariant: always/get-by-subject
    key: interest of a consumer whose setup was interrupted, after a restart
    note: lost-consumer, if a get is the first to miss a message (inferred, not seen)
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
  - invariant: always/reply-fields
    key: first_seq after a purge up to a sequence among deletions
    note: first-sequence, which names a deleted message
  - invariant: always/get-by-subject
    key: no last message after the removal of later ones
    note: the symptom of last-of-subject
