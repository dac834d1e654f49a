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
  summary: 'Two replicas save a checkpoint, but do not get enough digests for it.'
  level: deep
  time: 4m
  needs: [lessons/pbft-checkpoints]
  rule: 'A replica discards its log only once three equal digests prove its checkpoint.'
  question: >
    n3 will execute x=1, and then have two equal digests. In correct PBFT, what does it keep?
  choices:
    - 'Only the checkpoint'
    - 'Only the certificate'
    - 'Both of them'
  answer: 3
  hint: 'Any replica might lie, so a view change believes only proofs.'
  beats:
    - when: event 8
      say: >
        n2 is cut off, and the others are prepared for x=1. Here each request gets a checkpoint.
      focus: [n1, n3, n4]
      ask: true
    - when: event 14
      say: >
        They execute x=1, and send their digests. These replicas discard their logs at once.
      focus: [n1, n3, n4]
    - when: event 22
      say: >
        Only n1 gets three digests, and then it is cut off instead of n2.
      focus: [n1]
    - when: event 22
      say: >
        n3 and n4 now have no certificate for x=1, and no proof of their checkpoint.
      focus: [n3, n4]
    - when: event 36
      say: >
        n2 and n3 time out. No ViewChange proves anything, so the new primary gives number 1 to x=2.
      focus: [n2]
    - when: event 50
      say: >
        n2 executes x=2 as number 1, where the others have executed x=1.
      focus: [n2, n3]
    - when: event 22
      restored: true
      say: >
        Back to the cut. n3 and n4 have only two digests, so they keep their certificates.
      focus: [n3, n4]
    - when: event 65
      say: >
        The new view keeps x=1 as number 1, and x=2 becomes number 2.
      focus: [n2, n3, n4]
  try:
    - say: 'Keep the bug, but let all digests arrive. Does x=2 get number 1?'
      replace: "  - drop n3<-n1 Checkpoint\n  - drop n4<-n1 Checkpoint\n"
      by: ''
      shows: 'No: the stable checkpoint proves that number 1 is taken.'
  source:
    - 'Castro, Liskov: Practical Byzantine Fault Tolerance (1999), §4.3'
