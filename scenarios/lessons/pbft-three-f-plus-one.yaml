# yaml-language-server: $schema=../../schema/scenario.schema.json
name: one Byzantine replica among three makes the other two disagree
protocol: pbft
# The timers are long, so that only those fire that the schedule names.
options: { view_change_ms: 1000, status_ms: 1000 }
cluster_config: { nodes: 3 }
network_assumptions: { latency_ms: 10, shape: fixed, byzantine: [n1] }
disk: { sync_ms: 0 }
beyond_tolerance: true
seed: 1
invariants: [pbft/agreement]
schedule:
  - { twin: [n1] }
  - partition n2 | n3
  - request n1 put x 1
  - drop n3<-n1 PrePrepare
  - run 20ms
  - drop n3<-n1 Commit
  - run 10ms
  - { twin: [n1] }
  - request n1 put x 2
  - drop n2<-n1 PrePrepare
  - run 30ms
after_schedule: stop
expect: { pbft/agreement: violates }
lesson:
  title: 'Why 3f + 1 replicas?'
  summary: 'Three replicas try to tolerate one that lies.'
  level: core
  time: 5m
  needs: [lessons/equivocating-primary]
  question: >
    Two of the three replicas are honest. Can n1 make them execute different requests as number 1?
  choices:
    - 'Yes: it forms a quorum with each'
    - 'No: they are the majority'
  answer: 1
  hint: 'Any two quorums share a replica. Which one?'
  beats:
    - when: event 3
      say: >
        In the title, f is the number of replicas that may lie, so for one of them it takes four.
        This lesson tries it with three, and with a cut link.
    - when: event 3
      say: >
        Three replicas must go on when one is silent, so two are a quorum. But here the primary n1
        is Byzantine (⚑), and the link between the other two is cut.
      focus: [n1]
      ask: true
    - when: event 4
      say: >
        n1 tells only n2 that number 1 is x=1.
      focus: [n1, n2]
    - when: event 9
      say: >
        n1 and n2 are a quorum, so n2 executes x=1. It cannot wait for n3, which for all it knows is
        the faulty one.
      focus: [n2]
    - when: event 13
      say: >
        n1 now acts as if that had never happened. It tells only n3 that number 1 is another client
        request, x=2.
      focus: [n1, n3]
    - when: event 18
      say: >
        n3 executes x=2: the two quorums share only n1.
      focus: [n2, n3]
    - when: event 18
      say: >
        If f of n may lie or stay silent, a quorum is at most n − f, and two may share only n − 2f.
        To include an honest one, n must be at least 3f + 1.
      focus: [n2, n3]
  try:
    - say: 'Add a fourth replica, so that a quorum is three. Does n3 execute x=2?'
      replace: 'nodes: 3'
      by: 'nodes: 4'
      shows: >-
        No. Both quorums now need the honest n4, which has backed x=1 and refuses x=2.
  source:
    - 'Castro, Liskov: Practical Byzantine Fault Tolerance (1999), §3'
