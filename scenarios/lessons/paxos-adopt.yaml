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
  time: 4m
  needs: [lessons/paxos-one-value]
  rule: 'A proposer adopts the value with the highest ballot that phase 1 reports.'
  question: >
    A client of n3 wants x=2. In correct Paxos, what does n3 propose for slot 1?
  choices:
    - 'The reported x=1'
    - 'The requested x=2'
    - 'No value for now'
  answer: 1
  hint: 'Can n3 tell what n1 has accepted?'
  beats:
    - when: event 8
      say: >
        While n3 is cut off, n1 and n2 accept x=1 in ballot 1.n1. So x=1 is chosen.
      focus: [n1, n2]
    - when: event 12
      say: >
        Only n1 learns that (✓), and tells its client. Then n1 is cut off instead of n3.
      focus: [n1]
    - when: event 15
      say: >
        n3 times out, and starts ballot 1.n3. n2 promises, and reports that it has accepted x=1.
      focus: [n2, n3]
      ask: true
    - when: event 19
      say: >
        This n3 ignores the report, and proposes x=2 for slot 1.
      focus: [n3]
    - when: event 20
      say: >
        n2 accepts, as its promise allows. Two values are now chosen for one slot.
      focus: [n1, n2]
    - when: event 16
      restored: true
      say: >
        Back to the report. n3 cannot tell whether x=1 is chosen, so it proposes x=1 again.
      focus: [n3]
    - when: event 25
      say: >
        Slot 1 keeps x=1, and x=2 is chosen for the next slot.
      focus: [n2, n3]
  source:
    - 'Lamport: Paxos Made Simple (2001), §2.2, P2c'
  challenge:
    say: 'Get two values chosen in one slot.'
    mutant: paxos-p1-ignores-accepted
    goal: multi-paxos/agreement
    max_actions: 7
    hint: >-
      Get a value chosen while one server is down. Then let that server lead and propose.
