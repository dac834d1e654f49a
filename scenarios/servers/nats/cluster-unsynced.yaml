# yaml-language-server: $schema=../../../schema/scenario.schema.json
name: streams with three replicas survive the power cuts of one machine
description: >
  The servers sync as by default. NATS does not promise to survive this, so a violation may only
  show the risk of that setting. cluster-power.yaml has the remedy.
programs:
  nats: { run: nats, count: 3, under_test: true }
  app:
    run: ./client/main.ts
    env:
      NATS: nats-1,nats-2,nats-3
      LOAD_SECONDS: 16
      WITHOUT: 'fewer-replicas,scale,remove-peer'
always: ./rules.ts
eventually: ./rules.ts
sometimes: ./rules.ts
faults: { crash: [nats-1], pause: [nats], partition: true }
duration: 24s
recovery_time: 200s
# The open bugs of NATS 2.15.1. The notes name their cases in repeat.sh.
known:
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
