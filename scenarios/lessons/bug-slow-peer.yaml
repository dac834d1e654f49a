# yaml-language-server: $schema=../../schema/scenario.schema.json
name: two participants each take the other for crashed after one late answer, and disagree
protocol: three-phase-commit
options:
  coordinator: n1
  shards: [n2, n3]
  placement: { x: n2, y: n3 }
  resend_ms: 50
  patience: 2
cluster_config: { nodes: 3 }
network_assumptions: { latency_ms: 10, shape: fixed }
disk: { sync_ms: 0 }
seed: 1
mutants: [3pc-peer-forgotten]
invariants: [transactions/atomicity]
schedule:
  - request n1 txn ops=append:x:1,append:y:2
  - deliver n2<-n1 Execute
  - deliver n1<-n2 Executed
  - deliver n3<-n1 Execute
  - deliver n1<-n3 Executed
  - deliver n2<-n1 Prepare
  - deliver n3<-n1 Prepare
  - deliver n1<-n2 Prepared
  - deliver n1<-n3 Prepared
  - deliver n2<-n1 PreCommit
  - drop n3<-n1 PreCommit
  - crash n1
  - run 60ms
  - hold n2<-n3 Stands
  - run 10ms
  - hold n3<-n2 Stands
  - run 100ms
after_schedule: stop
expect: { transactions/atomicity: violates }
lesson:
  title: 'One late answer is no crash'
  summary: 'The survivors of a three-phase commit must judge from silence who else is alive.'
  level: deep
  time: 4m
  needs: [transactions/three-phase-commit-partition]
  rule: 'A shard waits as long for a silent peer as for a silent coordinator.'
  question: >
    Their wait for n1 now ends. In correct three-phase commit, what do n2 and n3 decide?
  choices:
    - 'Both of them commit'
    - 'Both of them abort'
    - 'Only one commits'
  answer: 1
  hint: 'What has each learned from the first answers?'
  beats:
    - when: event 9
      say: >
        n1 coordinates a transaction, named n1.1.1, by three-phase commit. It sends PreCommit to
        both shards.
      focus: [n1]
    - when: event 12
      say: >
        Only n2 receives it, and n1 crashes. The survivors must decide between themselves.
      focus: [n2, n3]
    - when: event 19
      say: >
        They ask each other every 50 ms ("Inquire"), and each answers with its state ("Stands").
      focus: [n2, n3]
    - when: event 27
      say: >
        They ask again, and these answers are slow. Neither has crashed, and no link is cut.
      focus: [n2, n3]
      ask: true
    - when: event 28
      say: >
        This n2 takes one late answer for a crash. It is pre-committed, so it commits alone.
      focus: [n2]
    - when: event 29
      say: >
        n3 makes the same mistake, knows of no PreCommit, and aborts.
      focus: [n2, n3]
    - when: event 28
      restored: true
      say: >
        This time the first answer of n3 still counts. So n2 first sends it PreCommit.
      focus: [n2]
    - when: event 45
      say: >
        Both commit. If silence counts as a crash, the wait must be longer than any delay.
      focus: [n2, n3]
  try:
    - say: 'Keep the bug, but let the second answers arrive in time. Do they disagree?'
      replace: "  - hold n2<-n3 Stands\n  - run 10ms\n  - hold n3<-n2 Stands\n"
      by: "  - run 10ms\n"
      shows: >-
        No: both commit. On a fast network, this bug never shows.
  source:
    - 'Bernstein, Hadzilacos, Goodman: Concurrency Control and Recovery in Database Systems (1987), §7.5'
