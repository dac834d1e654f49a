# yaml-language-server: $schema=../../schema/scenario.schema.json
name: an acceptor forgets its promise in a crash, and two values are chosen
protocol: multi-paxos
# The timers are long, so that only those fire that the schedule names.
options: { election_timeout_ms: [1000, 2000], heartbeat_ms: 500 }
cluster_config: { nodes: 3 }
network_assumptions: { latency_ms: 10, shape: fixed }
disk: { sync_ms: 0 }
seed: 1
mutants: [paxos-promise-not-persisted]
invariants: [multi-paxos/agreement]
schedule:
  - partition n1 | n3
  - expire n1 election
  - fire n1 election
  - run 30ms
  - expire n3 election
  - fire n3 election
  - run 30ms
  - crash n2
  - restart n2
  - request n1 put x 1
  - run 10ms
  - run 1ms
  - request n3 put x 2
  - run 9ms
  - run 30ms
after_schedule: stop
expect: { multi-paxos/agreement: violates }
lesson:
  title: 'The forgotten promise'
  summary: 'An acceptor restarts after it has given two promises.'
  level: core
  time: 4m
  needs: [lessons/paxos-holes]
  rule: 'An acceptor saves its promise on disk before it sends it.'
  question: >
    n2 will restart, and then get x=1 from n1 and x=2 from n3. In correct Paxos, what does it
    accept?
  choices:
    - 'Only the value x=1'
    - 'Only the value x=2'
    - 'Both of the values'
  answer: 2
  hint: 'Both leaders have finished phase 1. What does each rely on?'
  beats:
    - when: event 4
      say: >
        The link between n1 and n3 is cut. n1 leads ballot 1.n1, with the promise of n2.
      focus: [n1, n2]
    - when: event 10
      say: >
        n3 times out, and n2 promises it the higher ballot 1.n3. Both leaders may now propose.
      focus: [n2, n3]
      ask: true
    - when: event 11
      say: >
        n2 crashes. It has not accepted any value yet.
      focus: [n2]
    - when: event 12
      say: >
        This n2 kept its promise only in memory, so it restarts in ballot 0.
      focus: [n2]
    - when: event 15
      say: >
        n2 accepts x=1 under the old ballot of n1. So x=1 is chosen.
      focus: [n1, n2]
    - when: event 18
      say: >
        n1 confirms x=1 (✓). n3 relies on the promise of n2, and proposes x=2 for the same slot.
      focus: [n1, n3]
    - when: event 19
      say: >
        n2 accepts the higher ballot, and x=2 is chosen too.
      focus: [n1, n2]
    - when: event 12
      restored: true
      say: >
        Back to the restart. n2 reads its promise for 1.n3 from its disk.
      focus: [n2]
    - when: event 15
      say: >
        So n2 rejects x=1, which n1 proposes under the lower ballot.
      focus: [n1, n2]
    - when: event 21
      say: >
        Only x=2 is chosen.
      focus: [n2, n3]
  source:
    - 'Lamport: Paxos Made Simple (2001), §2.5'
  challenge:
    say: 'Make an acceptor break its promise, so that two values are chosen.'
    mutant: paxos-promise-not-persisted
    goal: multi-paxos/agreement
    max_actions: 8
    hint: >-
      Keep two proposers apart. Restart their acceptor just after its second promise.
