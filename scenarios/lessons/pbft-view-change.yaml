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
  time: 6m
  needs: [lessons/pbft-three-f-plus-one]
  question: >
    n2 has never heard of x=1. What must n3 and n4 tell it in their ViewChange?
  choices:
    - 'All that they have prepared, with proof'
    - 'Only what they have executed'
  answer: 1
  hint: 'Can n3 and n4 tell whether n1 has executed x=1?'
  beats:
    - when: event 8
      say: >
        n2 is cut off, and the others are prepared for x=1 as number 1. Each keeps the three signed
        messages that prove it: a certificate.
      focus: [n1, n3, n4]
    - when: event 16
      say: >
        Only the primary n1 gets three Commits, and executes x=1. Then n1 is cut off, and n2 is
        back.
      focus: [n1]
    - when: event 22
      say: >
        n3 and n4 time out, suspect the primary, and send ViewChange. Primaries take turns, so view
        1 belongs to n2, where a client waits with x=2.
      focus: [n3, n4]
      ask: true
    - when: event 26
      say: >
        Two complaints cannot both be lies, so n2 joins, and starts view 1 with a NewView. A bug has
        left the certificates out, so n2 gives number 1 to x=2.
      focus: [n2]
    - when: event 32
      say: >
        No ViewChange in the NewView mentions x=1, so the backups accept x=2 in its place. They pass
        x=1 on as a plain Request, but its number is gone.
      focus: [n3, n4]
    - when: event 41
      say: >
        x=2 is executed as number 1, where n1 has executed x=1. A ViewChange must carry the sender's
        certificates, and the new primary must propose those requests again, under their old
        numbers.
      focus: [n1]
  try:
    - say: 'Send the certificates along. Which number does x=2 get?'
      replace: 'mutants: [pbft-vc-omits-prepared]'
      by: 'mutants: []'
      shows: >-
        Number 2. View 1 first repeats x=1 as number 1, and so agrees with n1.
  source:
    - 'Castro, Liskov: Practical Byzantine Fault Tolerance (1999), §4.4'
  challenge:
    say: 'Make a new primary replace an executed request.'
    mutant: pbft-vc-omits-prepared
    goal: pbft/agreement
    max_actions: 9
    hint: >-
      Let n2 miss a request, and change the view before it catches up. A request starts a timer.
