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
  summary: 'An acceptor restarts without having saved its promise.'
  level: core
  time: 6m
  needs: [lessons/paxos-holes]
  question: >
    n2 had accepted no value, so it has lost only a promise. Can that do harm?
  choices:
    - 'Yes: two values can be chosen'
    - 'No: no data was lost'
  answer: 1
  hint: 'Both leaders have finished phase 1. Whose Accept would n2 reject now?'
  beats:
    - when: event 4
      say: >
        The link between n1 and n3 is cut. n1 leads ballot 1.n1 with the promise of n2.
      focus: [n1, n2]
    - when: event 10
      say: >
        n3 times out, and n2 promises it the higher ballot 1.n3. n2 reports no value, so n3 may
        propose any, and relies on n2 to reject n1 from now on.
      focus: [n2, n3]
    - when: event 12
      say: >
        n2 crashes, and restarts in ballot 0. It has a bug: it kept its promise only in memory.
      focus: [n2]
      ask: true
    - when: event 15
      say: >
        n1 proposes x=1 under its old ballot, which n2 should reject. But n2 accepts, so x=1 is
        chosen.
      focus: [n1, n2]
    - when: event 18
      say: >
        n1 confirms x=1 to its client (✓). n3 has finished phase 1, so it proposes x=2 for the same
        slot without asking again.
      focus: [n1, n3]
    - when: event 19
      say: >
        n2 accepts the higher ballot, and x=2 is chosen too. An acceptor must write its promise to
        disk before it sends it.
      focus: [n1, n2]
  try:
    - say: 'Let n2 write its promise to disk. What is chosen?'
      replace: 'mutants: [paxos-promise-not-persisted]'
      by: 'mutants: []'
      shows: >-
        Only x=2. n2 remembers ballot 1.n3 and rejects x=1, so n1 steps down.
  source:
    - 'Lamport: Paxos Made Simple (2001), §2.5'
  challenge:
    say: 'Make an acceptor break its promise, so that two values are chosen.'
    mutant: paxos-promise-not-persisted
    goal: multi-paxos/agreement
    max_actions: 8
    hint: >-
      Keep two proposers apart. Restart their acceptor just after its second promise.
