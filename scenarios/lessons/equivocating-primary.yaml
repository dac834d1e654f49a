# yaml-language-server: $schema=../../schema/scenario.schema.json
name: a primary gives two signed requests the same number, and only one of them is executed
protocol: pbft
cluster_config: { nodes: 4 }
disk: { sync_ms: 0 }
duration: 3s
seed: 1
network_assumptions: { latency_ms: 5, byzantine: [n1] }
invariants: [pbft/agreement, pbft/validity]
skip: [pbft/prepared-unique]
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
  time: 4m
  needs: [lessons/pbft-normal-case]
  question: >
    From now on, n1 supports x=2. Which backups will execute the request that they got?
  choices:
    - 'All three backups'
    - 'Only n3 and n4'
    - 'None of the backups'
  answer: 2
  hint: 'Replicas tell each other what they received. How many must agree?'
  beats:
    - when: event 8
      say: >
        The primary n1 lies (⚑). As number 1, it sends x=1 to n2, and x=2 to the others.
      focus: [n1]
    - when: event 8
      say: >
        Clients have signed both requests, so no backup can see the lie by itself.
      focus: [n1]
      ask: true
    - when: event 11
      say: >
        Each backup accepts the request that it got, and tells the others in a Prepare.
      focus: [n2, n3, n4]
      pause: true
    - when: event 16
      say: >
        x=2 is prepared, with three votes. x=1 stays at two: an honest replica votes only once.
      focus: [n3, n4]
    - when: event 24
      say: >
        n3 and n4 execute x=2. n2 lags behind, but it has executed nothing wrong.
      focus: [n2, n3, n4]
  try:
    - say: 'Break a rule: count votes without comparing their requests. What does n2 execute?'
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
