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
  time: 6m
  needs: [lessons/pbft-commit-phase]
  question: >
    n1 has executed both requests and saved the result. When may it discard their messages?
  choices:
    - 'Now'
    - 'When three digests match'
    - 'When all four digests match'
  answer: 2
  hint: 'Would the others take the word of n1 alone? Must a Byzantine replica ever answer?'
  beats:
    - when: event 14
      say: >
        n4 is cut off, and the others execute x=1. They keep its signed messages for a view change,
        but here a log has room for only two numbers.
      focus: [n1, n2, n3]
    - when: event 29
      say: >
        y=2 fills the logs, just as n4 comes back. The other three save their data as a checkpoint,
        and send a signed fingerprint of it: a digest.
      focus: [n1, n2, n3]
      ask: true
    - when: event 38
      say: >
        Three equal digests make the checkpoint stable: they prove to any replica what the data was
        after number 2. That proof replaces the log up to there, and frees its room.
      focus: [n1, n2, n3]
    - when: event 40
      say: >
        n4 has the three digests too, and sees that it is behind. The old messages are gone, so it
        has asked one replica for the data itself.
      focus: [n4]
    - when: event 41
      say: >
        That replica might lie, so n4 compares the data with the proven digest. It matches, and n4
        has caught up as if it had executed both requests.
      focus: [n4]
    - when: event 67
      say: >
        There is room for number 3, and all four execute z=3. A checkpoint bounds the log and
        repairs a lagging replica, but only once it is proven.
  try:
    - say: 'Lose the digests that n1 should get. Is z=3 executed?'
      replace: '  - run 11ms'
      by: "  - drop n1<-n2 Checkpoint\n  - drop n1<-n3 Checkpoint\n  - run 11ms"
      shows: >-
        No. Without the proof the log of the primary stays full, and the client has to wait.
  source:
    - 'Castro, Liskov: Practical Byzantine Fault Tolerance (1999), §4.3'
