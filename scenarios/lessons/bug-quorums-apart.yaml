# yaml-language-server: $schema=../../schema/scenario.schema.json
name: an acceptor is added, and the quorums of the two phases no longer overlap
protocol: multi-paxos
# The timers are long, so that only those fire that the schedule names.
options:
  acceptors: [n1, n2]
  accept_quorum: 1
  window: 1
  election_timeout_ms: [1000, 2000]
  heartbeat_ms: 500
cluster_config: { nodes: 3 }
network_assumptions: { latency_ms: 10, shape: fixed }
disk: { sync_ms: 0 }
seed: 1
mutants: [paxos-quorums-stop-overlapping]
invariants: [multi-paxos/agreement]
schedule:
  - expire n1 election
  - fire n1 election
  - run 30ms
  - request n1 change-membership add=n3
  - run 60ms
  - isolate n1
  - request n1 put x 1
  - expire n2 election
  - fire n2 election
  - run 30ms
  - request n2 put x 2
  - run 30ms
after_schedule: stop
expect: { multi-paxos/agreement: violates }
lesson:
  title: 'Quorums that stop overlapping'
  summary: 'Paxos is tuned for fast writes, and later gets one more acceptor.'
  level: deep
  time: 7m
  needs: [lessons/paxos-adopt]
  question: >
    n2 and n3 are a majority of the three acceptors. If their promises are enough for n2 to lead,
    what can go wrong?
  choices:
    - 'Nothing: majorities always overlap'
    - 'n2 can choose another value for slot 2'
    - 'n2 cannot choose any value'
  answer: 2
  hint: 'Which of the two knows of x=1?'
  beats:
    - when: event 3
      say: >
        Paxos needs no majorities: it is enough that every quorum of phase 1 overlaps every quorum
        of phase 2. Here only n1 and n2 are acceptors, and n1 has just got the promises of both.
      focus: [n1, n2]
    - when: event 5
      say: >
        Phase 1 takes a majority, which is both of the two. So this cluster is set up to let a
        single acceptor choose a value in phase 2, which makes writes fast.
      focus: [n1, n2]
    - when: event 11
      say: >
        The entry in slot 1 adds n3 as a third acceptor. One acceptor is still enough for phase 2,
        and phase 1 still takes a majority: now two of three.
      focus: [n3]
    - when: event 14
      say: >
        n1 is cut off. It accepts x=1 for slot 2 itself, and that is a quorum, so x=1 is chosen (✓).
      focus: [n1]
    - when: event 17
      say: >
        n2 times out, and starts ballot 2.n2. n3 promises, and reports that it has accepted nothing
        for slot 2.
      focus: [n2, n3]
      ask: true
    - when: event 18
      say: >
        The bug: two promises of three are enough, so n2 leads. Its quorum does not include n1, the
        only acceptor that knows of x=1.
      focus: [n2, n3]
    - when: event 21
      say: >
        n2 takes slot 2 to be free, and chooses x=2 for it. The quorums overlapped when the cluster
        was set up, but that was not checked again when it grew.
      focus: [n1, n2]
    - when: event 19
      restored: true
      say: >
        Again n1 has chosen x=1 alone, and n3 promises. The rule: the two quorums together must
        exceed the number of acceptors, so phase 1 now takes all three.
      focus: [n2, n3]
    - when: event 22
      say: >
        n2 cannot lead without n1, and x=1 stays the only value of slot 2. That is the price of a
        small quorum in phase 2: a new leader needs more acceptors.
      focus: [n2]
  try:
    - say: 'Keep the bug, but let phase 2 take two acceptors. Is x=1 chosen?'
      replace: 'accept_quorum: 1'
      by: 'accept_quorum: 2'
      shows: >-
        No: n1 cannot choose it alone, so n2 may choose x=2. Any two quorums of two overlap.
  source:
    - 'Howard, Malkhi, Spiegelman: Flexible Paxos: Quorum Intersection Revisited (2016)'
