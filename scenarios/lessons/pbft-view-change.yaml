# yaml-language-server: $schema=../../schema/scenario.schema.json
name: a new primary is not told what was prepared, and uses a number again
protocol: pbft
# The timers are long, so that only those fire that the schedule names.
options: { view_change_ms: 1000, status_ms: 1000 }
cluster_config: { nodes: 4 }
network_assumptions: { latency_ms: 10, shape: fixed }
disk: { sync_ms: 0 }
seed: 1
mutants: [pbft-vc-omits-prepared]
invariants: [pbft/agreement]
schedule:
  - isolate n2
  - request n1 put x 1
  - run 20ms
  - drop n3<-n1 Commit
  - drop n4<-n1 Commit
  - run 10ms
  - heal all
  - isolate n1
  - request n2 put x 2
  - expire n3 view-change
  - fire n3 view-change
  - expire n4 view-change
  - fire n4 view-change
  - run 10ms
  - run 10ms
  - run 30ms
after_schedule: stop
shows: [decided 1, view-timeout, leader elected in n2]
expect: { pbft/agreement: violates }
lesson:
  title: 'A view change'
  summary: 'The replicas replace a primary that has stopped halfway through a request.'
  level: core
  time: 5m
  needs: [lessons/pbft-three-f-plus-one]
  rule: "A ViewChange carries its sender's certificates, and the new view keeps those requests."
  question: >
    n2 is about to start view 1. In correct PBFT, which request gets number 1 there?
  choices:
    - 'The earlier request, x=1'
    - 'The later request, x=2'
    - 'An empty request'
  answer: 1
  hint: 'Can n3 and n4 tell whether n1 has executed x=1?'
  beats:
    - when: event 8
      say: >
        n2 is cut off. The others are prepared for x=1, as number 1.
      focus: [n1, n3, n4]
    - when: event 8
      say: >
        Each keeps the three signed messages that prove this: a certificate.
      focus: [n1, n3, n4]
    - when: event 16
      say: >
        Only n1 gets three Commits, and executes x=1. Then it is cut off instead of n2.
      focus: [n1]
    - when: event 22
      say: >
        n3 and n4 time out, and ask for a new primary in a ViewChange.
      focus: [n3, n4]
    - when: event 22
      say: >
        Primaries take turns, so n2 is next. It has never heard of x=1, and its client wants x=2.
      focus: [n2]
      ask: true
    - when: event 26
      say: >
        These ViewChanges carry no certificates. So n2 starts view 1, and gives number 1 to x=2.
      focus: [n2]
    - when: event 32
      say: >
        Nothing proves that number 1 is taken, so the backups accept x=2 in place of x=1.
      focus: [n3, n4]
    - when: event 41
      say: >
        n3 executes x=2 as number 1, where n1 has executed x=1.
      focus: [n1, n3]
    - when: event 35
      restored: true
      say: >
        This time the ViewChanges carry certificates. n2 keeps number 1 for x=1, and gives x=2
        number 2.
      focus: [n2]
    - when: event 58
      say: >
        n2, n3 and n4 execute x=1, and then x=2. That agrees with n1.
      focus: [n2, n3, n4]
  source:
    - 'Castro, Liskov: Practical Byzantine Fault Tolerance (1999), §4.4'
  challenge:
    say: 'Make a new primary replace an executed request.'
    mutant: pbft-vc-omits-prepared
    goal: pbft/agreement
    max_actions: 9
    hint: >-
      Let n2 miss a request, and change the view before it catches up. A request starts a timer.
