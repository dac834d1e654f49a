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
  time: 5m
  needs: [lessons/paxos-adopt]
  rule: 'Every quorum of phase 1 must overlap every quorum of phase 2.'
  question: >
    In correct Paxos, how many promises does n2 need now, its own included?
  choices:
    - 'One promise'
    - 'Two promises'
    - 'Three promises'
  answer: 3
  hint: 'Which acceptors know of x=1?'
  beats:
    - when: event 3
      say: >
        Only n1 and n2 are acceptors. n1 gets the promises of both, for ballot 1.n1.
      focus: [n1, n2]
    - when: event 5
      say: >
        Phase 1 hears every acceptor, so one is enough in phase 2. That makes writes fast.
      focus: [n1, n2]
    - when: event 11
      say: >
        Slot 1 adds n3 as a third acceptor. One acceptor is still enough in phase 2.
      focus: [n3]
    - when: event 14
      say: >
        n1 is cut off. It accepts x=1 for slot 2 by itself, so x=1 is chosen (✓).
      focus: [n1]
    - when: event 17
      say: >
        n2 times out, and starts ballot 2.n2. n3 promises, and reports nothing for slot 2.
      focus: [n2, n3]
      ask: true
    - when: event 18
      say: >
        This n2 leads with a majority of promises. It has missed n1, which alone knows of x=1.
      focus: [n2, n3]
    - when: event 21
      say: >
        n2 takes slot 2 to be free, and chooses x=2. The slot now has two values.
      focus: [n1, n2]
    - when: event 19
      restored: true
      say: >
        Back to the promise of n3. With quorums of one in phase 2, phase 1 takes all three.
      focus: [n2, n3]
    - when: event 22
      say: >
        n2 cannot lead without n1, so x=1 stays. That is the price of fast writes.
      focus: [n2]
  try:
    - say: 'Keep the bug, but let phase 2 take two acceptors. Is x=1 chosen?'
      replace: 'accept_quorum: 1'
      by: 'accept_quorum: 2'
      shows: >-
        No: n1 cannot choose it alone, so n2 may choose x=2. Any two quorums of two overlap.
  source:
    - 'Howard, Malkhi, Spiegelman: Flexible Paxos: Quorum Intersection Revisited (2016)'
