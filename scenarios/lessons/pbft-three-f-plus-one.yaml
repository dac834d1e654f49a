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
  time: 4m
  needs: [lessons/equivocating-primary]
  rule: 'To tolerate f replicas that lie, a cluster needs at least 3f + 1 replicas.'
  restore:
    replace: 'nodes: 3'
    by: 'nodes: 4'
  question: >
    In correct PBFT, a quorum is three of four replicas. How many honest ones must two quorums
    share?
  choices:
    - 'None at all'
    - 'At least one'
    - 'At least two'
  answer: 2
  hint: 'How many replicas do two such quorums share, and how many of those may lie?'
  beats:
    - when: event 3
      say: >
        f is the number of replicas that may lie: here one (⚑). The link between the others is cut.
      focus: [n1]
    - when: event 3
      say: >
        With only three replicas, two must be a quorum, because one may stay silent.
      ask: true
    - when: event 4
      say: >
        n1 tells only n2 that number 1 is x=1.
      focus: [n1, n2]
    - when: event 9
      say: >
        n1 and n2 are a quorum, so n2 executes x=1.
      focus: [n2]
    - when: event 13
      say: >
        n1 acts as if that had never happened. It tells only n3 that number 1 is x=2.
      focus: [n1, n3]
    - when: event 18
      say: >
        n3 executes x=2, so the two honest replicas disagree.
      focus: [n2, n3]
    - when: event 18
      say: >
        The two quorums share only n1, which has lied to both.
      focus: [n1]
    - when: event 19
      restored: true
      say: >
        With four replicas, x=1 needs a third vote. It gets that of the honest n4.
      focus: [n2]
    - when: event 27
      say: >
        n4 refuses to vote for x=2 as well, so n3 executes nothing.
      focus: [n3]
    - when: event 27
      say: >
        Two quorums of three share two replicas. At most one of those lies.
  try:
    - say: 'Keep three replicas, but do not cut the link. Does that stop the lie?'
      replace: "  - partition n2 | n3\n"
      by: ''
      shows: 'No. n3 hears both versions, but cannot tell whether n1 or n2 lies.'
  source:
    - 'Castro, Liskov: Practical Byzantine Fault Tolerance (1999), §3'
