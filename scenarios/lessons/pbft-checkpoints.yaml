# yaml-language-server: $schema=../../schema/scenario.schema.json
name: replicas prove a checkpoint, discard their logs, and bring a fourth up to date
protocol: pbft
# The timers are long, so that only those fire that the schedule names.
options: { view_change_ms: 1000, status_ms: 1000, checkpoint_interval: 2, window: 2 }
cluster_config: { nodes: 4 }
network_assumptions: { latency_ms: 10, shape: fixed }
disk: { sync_ms: 0 }
seed: 1
invariants: [pbft/agreement]
schedule:
  - isolate n4
  - request n1 put x 1
  - run 30ms
  - request n1 put y 2
  - run 20ms
  - heal all
  - run 10ms
  - run 11ms
  - run 60ms
  - run 10ms
  - request n1 put z 3
  - run 30ms
after_schedule: stop
shows: [state-transfer]
expect: holds
lesson:
  title: 'Checkpoints'
  summary: 'The replicas make room in their logs while one of them is away.'
  level: core
  time: 4m
  needs: [lessons/pbft-commit-phase]
  question: >
    n1 needs room in its log. When will it discard the messages for x=1 and y=2?
  choices:
    - 'When two digests are equal'
    - 'When three digests are equal'
    - 'When all four digests are equal'
  answer: 2
  hint: 'Would the others take the word of two replicas? Must a Byzantine replica ever answer?'
  beats:
    - when: event 14
      say: >
        n4 is cut off, and the others execute x=1. Here a log has room for two requests.
      focus: [n1, n2, n3]
    - when: event 29
      say: >
        y=2 fills the logs, just as n4 comes back.
      focus: [n1, n2, n3]
    - when: event 29
      say: >
        Each of the three saves its data as a checkpoint, and sends a signed fingerprint: a digest.
      focus: [n1, n2, n3]
      ask: true
    - when: event 38
      say: >
        Three equal digests make the checkpoint stable. This proof replaces the log up to number 2.
      focus: [n1, n2, n3]
    - when: event 40
      say: >
        n4 sees from the digests that it is behind. It has asked one replica for the data.
      focus: [n4]
    - when: event 41
      say: >
        That replica might lie, so n4 checks the data against the digest. It has now caught up.
      focus: [n4]
    - when: event 67
      say: >
        The logs have room again, and all four execute z=3.
  try:
    - say: 'Lose the digests that n1 should get. Is z=3 executed?'
      replace: '  - run 11ms'
      by: "  - drop n1<-n2 Checkpoint\n  - drop n1<-n3 Checkpoint\n  - run 11ms"
      shows: >-
        No. Without the proof the log of the primary stays full, and the client has to wait.
  source:
    - 'Castro, Liskov: Practical Byzantine Fault Tolerance (1999), §4.3'
