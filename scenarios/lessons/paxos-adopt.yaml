# yaml-language-server: $schema=../../schema/scenario.schema.json
name: a proposer ignores the value that phase 1 reports, and a second value is chosen
protocol: multi-paxos
# The timers are long, so that only those fire that the schedule names.
options: { election_timeout_ms: [1000, 2000], heartbeat_ms: 500 }
cluster_config: { nodes: 3 }
network_assumptions: { latency_ms: 10, shape: fixed }
disk: { sync_ms: 0 }
seed: 1
mutants: [paxos-p1-ignores-accepted]
invariants: [multi-paxos/agreement]
schedule:
  - isolate n3
  - expire n1 election
  - fire n1 election
  - run 30ms
  - request n1 put x 1
  - run 10ms
  - run 10ms
  - drop n2<-n1 Learn
  - heal all
  - isolate n1
  - expire n3 election
  - fire n3 election
  - run 10ms
  - run 20ms
  - request n3 put x 2
  - run 30ms
after_schedule: stop
shows: [decided 1, leader elected in n3]
expect: { multi-paxos/agreement: violates }
lesson:
  title: 'Why a proposer adopts a value'
  summary: 'A new proposer hears of a value that may already have been chosen.'
  level: core
  time: 5m
  needs: [lessons/paxos-one-value]
  question: >
    n3 hears of just one acceptance of x=1. Its own client wants x=2. What may it propose for slot
    1?
  choices:
    - 'Only x=1'
    - 'x=2: its ballot is higher'
    - 'Nothing until n1 is back'
  answer: 1
  hint: 'Can n3 tell what n1 has accepted?'
  beats:
    - when: event 8
      say: >
        While n3 is cut off, n1 proposes x=1 in ballot 1.n1, and n2 accepts. That is two of three,
        so x=1 is chosen.
      focus: [n1, n2]
    - when: event 12
      say: >
        Only n1 learns that x=1 is chosen (✓), and it tells its client. Its message to n2 is lost,
        and now n1 is cut off instead of n3.
      focus: [n1]
    - when: event 15
      say: >
        n3 times out and starts ballot 1.n3. n2 promises, and reports what it has accepted: x=1,
        under ballot 1.n1.
      focus: [n2, n3]
      ask: true
    - when: event 19
      say: >
        n3 cannot ask n1, so it must assume that x=1 is chosen, and propose it again. This n3 has a
        bug: it ignores the report, and proposes its client's x=2 for the same slot.
      focus: [n3]
    - when: event 20
      say: >
        n2 accepts, as its promise allows, and two values are chosen. Only the proposer can prevent
        this, by adopting the reported value with the highest ballot.
      focus: [n1, n2]
  try:
    - say: 'Let n3 adopt the reported value. What becomes of x=2?'
      replace: 'mutants: [paxos-p1-ignores-accepted]'
      by: 'mutants: []'
      shows: >-
        x=1 is chosen again in slot 1, which does no harm. x=2 goes into the next slot.
  source:
    - 'Lamport: Paxos Made Simple (2001), §2.2, P2c'
  challenge:
    say: 'Get two values chosen in one slot.'
    mutant: paxos-p1-ignores-accepted
    goal: multi-paxos/agreement
    max_actions: 7
    hint: >-
      Get a value chosen while one server is down. Then let that server lead and propose.
