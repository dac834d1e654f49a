# yaml-language-server: $schema=../../schema/scenario.schema.json
name: replicas discard their logs before the checkpoint is stable, and a number is used again
protocol: pbft
# The timers are long, so that only those fire that the schedule names.
options: { view_change_ms: 1000, status_ms: 1000, checkpoint_interval: 1 }
cluster_config: { nodes: 4 }
network_assumptions: { latency_ms: 10, shape: fixed }
disk: { sync_ms: 0 }
seed: 1
mutants: [pbft-gc-at-own-checkpoint]
invariants: [pbft/agreement]
schedule:
  - isolate n2
  - request n1 put x 1
  - run 20ms
  - run 10ms
  - drop n3<-n1 Checkpoint
  - drop n4<-n1 Checkpoint
  - run 10ms
  - heal all
  - isolate n1
  - request n3 put x 2
  - request n2 put x 2
  - expire n2 view-change
  - fire n2 view-change
  - expire n3 view-change
  - fire n3 view-change
  - run 20ms
  - run 30ms
after_schedule: stop
shows: [decided 1, view-timeout, leader elected in n2]
expect: { pbft/agreement: violates }
lesson:
  title: 'A checkpoint without proof'
  summary: 'The replicas discard their logs as soon as they have saved a checkpoint.'
  level: deep
  time: 5m
  needs: [lessons/pbft-checkpoints]
  question: >
    Three of four replicas have executed x=1. Can a new primary still give number 1 to another
    request?
  choices:
    - 'No: a quorum has executed it'
    - 'Yes: no replica in reach can prove it'
  answer: 2
  hint: 'Any replica might lie, so a view change believes only proofs.'
  beats:
    - when: event 8
      say: >
        n2 is cut off, and the others are prepared for x=1 as number 1. In this run they take a
        checkpoint after every number.
      focus: [n1, n3, n4]
    - when: event 14
      say: >
        They execute x=1 and send their digests. They have a bug: each discards its log now, before
        its checkpoint is stable.
      focus: [n1, n3, n4]
    - when: event 22
      say: >
        Only n1 gets all three digests, and then it is cut off instead of n2. n3 and n4 have neither
        a certificate for x=1 nor a proof of their checkpoint.
      focus: [n3, n4]
      ask: true
    - when: event 36
      say: >
        n2 and n3 time out on a client's x=2, and start view 1. No ViewChange proves anything about
        number 1, so the new primary n2 gives it to x=2.
      focus: [n2]
    - when: event 50
      say: >
        n2 executes x=2 as number 1, with votes from replicas whose data holds x=1. A replica may
        discard a certificate only when three digests make its checkpoint stable.
      focus: [n2]
  try:
    - say: 'Keep the log until the checkpoint is stable. What does n2 execute first?'
      replace: 'mutants: [pbft-gc-at-own-checkpoint]'
      by: 'mutants: []'
      shows: >-
        x=1, for which n3 and n4 still have certificates. x=2 gets number 2.
  source:
    - 'Castro, Liskov: Practical Byzantine Fault Tolerance (1999), §4.3'
