# yaml-language-server: $schema=../../schema/scenario.schema.json
name: two proposers offer different values, and only one is chosen
protocol: multi-paxos
# The timers are long, so that only those fire that the schedule names.
options: { election_timeout_ms: [1000, 2000], heartbeat_ms: 500 }
cluster_config: { nodes: 3 }
network_assumptions: { latency_ms: 10, shape: fixed }
disk: { sync_ms: 0 }
seed: 1
invariants: [multi-paxos/agreement]
skip: [multi-paxos/monotonic-ballot]
schedule:
  - partition n1 | n3
  - expire n1 election
  - fire n1 election
  - run 10ms
  - run 20ms
  - expire n3 election
  - fire n3 election
  - run 30ms
  - request n1 put x 1
  - run 1ms
  - request n3 put x 2
  - run 10ms
  - run 20ms
after_schedule: stop
shows: [reject-ballot, decided 1]
expect: holds
lesson:
  title: 'Paxos chooses one value'
  summary: 'Two proposers offer different values, and the acceptors must choose one.'
  level: intro
  time: 4m
  needs: [lessons/intro-commit]
  question: >
    Both proposals will reach n2, and x=1 arrives first. Which value is chosen?
  choices:
    - 'The first value, x=1'
    - 'The second value, x=2'
    - 'Neither value'
  answer: 2
  hint: 'What exactly did n2 promise to n3?'
  beats:
    - when: event 2
      say: >
        Paxos chooses one value. n1, cut off from n3, starts an attempt with the ballot 1.n1.
      focus: [n1]
    - when: event 2
      say: >
        A ballot is a unique number: round 1 of n1. Any server may propose, and all are acceptors.
      focus: [n1]
    - when: event 3
      say: >
        Phase 1: n2 answers the Prepare. It promises to accept no ballot below 1.n1.
      focus: [n2]
    - when: event 5
      say: >
        With its own promise, n1 has a majority. It now leads, and may propose a value.
      focus: [n1]
    - when: event 10
      say: >
        n3 times out, and runs phase 1 too. 1.n3 is higher than 1.n1, so n2 promises again.
      focus: [n2, n3]
    - when: event 14
      say: >
        Phase 2: n1 proposes x=1 for slot 1 of the log, and n3 proposes x=2.
      focus: [n1, n3]
      ask: true
    - when: event 15
      say: >
        n2 keeps its promise to n3, and rejects x=1.
      focus: [n2]
    - when: event 16
      say: >
        n2 accepts x=2. A majority has accepted it under one ballot, so it is chosen.
      focus: [n2, n3]
    - when: event 19
      say: >
        n3 learns this, and tells n2 (✓). n1 has been rejected, and steps down.
      focus: [n2, n3]
  try:
    - say: 'Break a rule: let n2 accept whatever arrives, despite its promise. What is chosen?'
      replace: 'seed: 1'
      by: "seed: 1\nmutants: [paxos-accept-unchecked]"
      shows: 'Both: x=1 by n1 and n2, and then x=2 by n2 and n3.'
  source:
    - 'Lamport: Paxos Made Simple (2001), §2.2'
