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
  time: 7m
  needs: [lessons/intro-commit]
  question: >
    n2 has given a promise to both. The Accept for x=1 arrives first. Which value is chosen?
  choices:
    - 'x=1: it arrives first'
    - 'x=2: its ballot is higher'
    - 'Both'
  answer: 2
  hint: 'What exactly did n2 promise to n3?'
  beats:
    - when: event 2
      say: >
        Three servers must choose one value, while the link between n1 and n3 is cut. Any server may
        propose, and all three vote as acceptors.
      focus: [n1]
    - when: event 2
      say: >
        n1 starts an attempt with a unique number, its ballot. 1.n1 is round 1 of n1.
      focus: [n1]
    - when: event 3
      say: >
        Phase 1: n1 has sent Prepare. n2 promises never to accept a ballot below 1.n1, and reports
        that it has accepted nothing so far.
      focus: [n2]
    - when: event 5
      say: >
        With its own promise, n1 has a majority, and may propose a value. It is now called a leader,
        and sends heartbeats to show that it is alive.
      focus: [n1]
    - when: event 10
      say: >
        n3 hears nothing from n1, times out, and runs phase 1 too. The server's number makes 1.n3
        higher than 1.n1, so n2 promises again.
      focus: [n2, n3]
    - when: event 14
      say: >
        Phase 2: clients give x=1 to n1 and x=2 to n3. Each accepts its own value for slot 1 of the
        log, and needs one more acceptance.
      focus: [n1, n3]
      ask: true
    - when: event 16
      say: >
        n2 keeps its promise: it rejects x=1, and accepts x=2. A majority has accepted x=2 under one
        ballot, so it is chosen, although no server knows that yet.
      focus: [n2]
    - when: event 19
      say: >
        n3 counts two acceptances and tells n2 (✓). n1 is rejected and steps down: only a minority
        has accepted its x=1, so that is not chosen.
      focus: [n2, n3]
  try:
    - say: 'Let n2 accept whatever arrives, despite its promise. What is chosen?'
      replace: 'seed: 1'
      by: "seed: 1\nmutants: [paxos-accept-unchecked]"
      shows: >-
        Both: x=1 by n1 and n2, and then x=2 by n2 and n3.
  source:
    - 'Lamport: Paxos Made Simple (2001), §2.2'
