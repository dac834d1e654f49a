# yaml-language-server: $schema=../../schema/scenario.schema.json
name: a primary gives two signed requests the same number, and only one of them is executed
protocol: pbft
cluster_config: { nodes: 4 }
disk: { sync_ms: 0 }
duration: 3s
seed: 1
network_assumptions: { latency_ms: 5, byzantine: [n1] }
invariants: [pbft/agreement, pbft/validity]
schedule:
  # n1 runs as two instances, and each orders one request.
  - { twin: [n1] }
  - request n1 put x 1
  - drop n3<-n1 PrePrepare
  - drop n4<-n1 PrePrepare
  - { twin: [n1] }
  - request n1 put x 2
  - drop n2<-n1 PrePrepare script/6
  - deliver n2<-n1 PrePrepare
  - deliver n3<-n1 PrePrepare
  - deliver n4<-n1 PrePrepare
  - deliver n2<-n3 Prepare
  - deliver n2<-n4 Prepare
  - deliver n3<-n2 Prepare
  - deliver n3<-n4 Prepare
  - deliver n4<-n3 Prepare
  - deliver n1<-n3 Prepare
  - deliver n1<-n4 Prepare
  - deliver n3<-n4 Commit
  - deliver n3<-n1 Commit
  - deliver n4<-n3 Commit
  - deliver n4<-n1 Commit
  - deliver n2<-n3 Commit
  - deliver n2<-n4 Commit
after_schedule: stop
shows: [other-digest, decided 1]
expect: holds
lesson:
  title: 'The equivocating primary'
  summary: 'The primary tells different replicas different things.'
  level: core
  time: 7m
  needs: [lessons/pbft-normal-case]
  question: >
    The primary of four replicas is Byzantine. It has two requests, x=1 and x=2, both signed by a
    client. It tells n2 that number 1 is x=1, and tells n3 and n4 that it is x=2. What do the three
    correct replicas execute as number 1?
  choices:
    - 'n2 executes x=1, and the other two x=2'
    - 'At most one of the two requests'
    - 'Neither: the signatures reveal the lie'
  answer: 2
  hint: 'Replicas tell each other what they received. How many must agree?'
  beats:
    - when: event 8
      say: >
        The primary n1 lies (⚑): as number 1, it sends x=1 to n2, and x=2 to n3 and n4. Its own row
        shows only x=2.
      focus: [n1]
      ask: true
    - when: event 11
      say: >
        Both requests are validly signed, so each replica accepts the one that it got. Before it
        executes anything, it tells the others in a Prepare.
      focus: [n2, n3, n4]
      pause: true
    - when: event 16
      say: >
        x=2 is prepared, because 2f+1 = 3 replicas name it. x=1 stays at two: no correct replica
        names two requests for one number.
      focus: [n3, n4]
    - when: event 24
      say: >
        n3 and n4 commit and execute x=2. n2 lags behind, but the prepare phase has kept it from
        disagreeing.
      focus: [n2, n3, n4]
  try:
    - say: 'Count the votes for number 1 without comparing their requests. What does n2 execute?'
      replace: 'seed: 1'
      by: "seed: 1\nmutants: [pbft-cert-ignores-digest]"
      shows: 'x=1, while n3 and n4 have executed x=2.'
  source:
    - 'Castro, Liskov: Practical Byzantine Fault Tolerance (1999), §4.2'
  challenge:
    say: 'Make two correct replicas disagree.'
    mutant: pbft-cert-ignores-digest
    goal: pbft/agreement
    max_actions: 4
    byzantine: 1
    hint: >-
      A Byzantine primary cannot forge a request, so it needs two real ones.
