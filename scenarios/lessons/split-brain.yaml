# yaml-language-server: $schema=../../schema/scenario.schema.json
name: a leader cut off with a minority keeps writing and loses what it wrote
protocol: raft
# The timers are long, so that only those fire that the schedule names.
options: { election_timeout_ms: [1000, 2000], heartbeat_ms: 500 }
cluster_config: { nodes: 5 }
network_assumptions: { latency_ms: 10, shape: fixed }
disk: { sync_ms: 0 }
seed: 1
schedule:
  - expire n1 election
  - fire n1 election
  - run 40ms
  - partition n1 n2 | n3 n4 n5
  - request n1 put x 1
  - run 20ms
  - expire n3 election
  - fire n3 election
  - run 20ms
  - run 20ms
  - request n3 put x 2
  - run 20ms
  - heal all
  - expire n3 heartbeat
  - fire n3 heartbeat
  - run 10ms
  - run 70ms
after_schedule: stop
shows: [leader elected in n3, truncate]
expect: holds
lesson:
  title: 'Split brain'
  summary: 'A partition leaves the leader with a minority, and a client keeps writing.'
  level: intro
  time: 7m
  needs: [lessons/quorum-of-half]
  question: >
    A client now writes x=1 through n1. What happens to that write?
  choices:
    - 'It is stored: the leader has accepted it'
    - 'It is never committed, and is eventually lost'
    - 'It is merged with what the others write'
  answer: 2
  hint: 'How many servers can n1 reach, itself included? How many does it need?'
  beats:
    - when: event 17
      say: >
        n1 leads term 1, and has committed its first entry.
      focus: [n1]
    - when: event 18
      say: >
        A partition cuts n1 and n2 off: no message crosses the dashed links. n1 is unaware of this.
      focus: [n1, n2]
      ask: true
    - when: event 22
      say: >
        n1 has appended x=1, and n2 has it too. Two of five is not a majority, so n1 cannot commit
        it and does not answer its client.
      focus: [n1, n2]
    - when: event 28
      say: >
        n3 no longer hears from n1, times out, and is elected by its side. Now two servers believe
        that they lead: n1 in term 1 and n3 in term 2.
      focus: [n1, n3]
    - when: event 38
      say: >
        n3 commits its no-op, at the index where n1 has x=1, and then a client's x=2. n1 still leads
        term 1: nothing on its side tells it of term 2.
      focus: [n3]
    - when: event 45
      say: >
        The partition heals, and a heartbeat of n3 arrives: the regular message by which a leader
        shows that it is alive. Only now does n1 see term 2, and steps down.
      focus: [n1]
    - when: event 61
      say: >
        n1 and n2 copy the log of n3, and x=1 is overwritten. That write was never acknowledged to a
        client, so no guarantee is broken.
      focus: [n1, n2]
  try:
    - say: 'Put n3 on the side of n1. What happens to x=1?'
      replace: 'n1 n2 | n3 n4 n5'
      by: 'n1 n2 n3 | n4 n5'
      shows: >-
        Three of five commit it, so it stays when n3 takes over.
    - say: 'Never heal the partition. Does n1 step down?'
      replace: "  - heal all\n  - expire n3 heartbeat\n  - fire n3 heartbeat\n  - run 10ms\n  - run 70ms"
      by: '  - run 2s'
      shows: >-
        No. It leads term 1 for ever, and commits nothing.
  source:
    - 'Ongaro, Ousterhout: In Search of an Understandable Consensus Algorithm, §5.3, §5.4'
