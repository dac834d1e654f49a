# yaml-language-server: $schema=../../schema/scenario.schema.json
name: a leader cut off with a minority keeps writing and loses what it wrote
protocol: raft
# The timers are long, so that only those fire that the schedule names.
options: { election_timeout_ms: [1000, 2000], heartbeat_ms: 500 }
cluster_config: { nodes: 5 }
network_assumptions: { latency_ms: 10, shape: fixed }
disk: { sync_ms: 0 }
seed: 1
invariants: [raft/state-machine-safety]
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
  time: 4m
  needs: [lessons/quorum-of-half]
  hide: [indexes]
  question: >
    A client now asks n1 to write x=1. How far does the write get?
  choices:
    - 'It is committed'
    - 'It is stored'
    - 'It is refused'
  answer: 2
  hint: 'How many servers can n1 reach? Does it know that?'
  beats:
    - when: event 17
      say: >
        n1 wins term 1 among five servers, and commits its no-op.
      focus: [n1]
    - when: event 17
      say: >
        A leader keeps its followers from timing out with a heartbeat: a regular AE, even without
        entries.
      focus: [n1]
    - when: event 18
      say: >
        A partition cuts n1 and n2 off from the others.
      focus: [n1, n2]
      ask: true
    - when: event 22
      say: >
        n1 and n2 store x=1. Two of five cannot commit it, so the client gets no answer.
      focus: [n1, n2]
    - when: event 28
      say: >
        No heartbeat reaches n3. It times out, and wins term 2 on its side.
      focus: [n3]
    - when: event 38
      say: >
        n3 has a majority. It commits its no-op, and then a client's x=2.
      focus: [n3]
    - when: event 38
      say: >
        n1 still believes that it leads, but it can commit nothing.
      focus: [n1]
    - when: event 38
      say: >
        Nor may n1 answer a read from its outdated data. See the lesson "The reply to an old
        heartbeat".
      focus: [n1]
    - when: event 41
      say: >
        The partition heals, and n3 sends its next heartbeat.
      focus: [n3]
    - when: event 45
      say: >
        The heartbeat tells n1 of term 2, so it steps down.
      focus: [n1]
    - when: event 61
      say: >
        n1 and n2 copy the log of n3. x=1 is overwritten, but it was never committed.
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
