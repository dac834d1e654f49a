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
  time: 7m
  needs: [transactions/three-phase-commit-partition]
  question: >
    It is time to decide. Each of the two counts only the answers of the latest round, so what do
    they do?
  choices:
    - 'Both commit'
    - 'Both abort'
    - 'n2 commits, and n3 aborts'
  answer: 3
  hint: 'What would each do if it were the only survivor?'
  beats:
    - when: event 9
      say: >
        n1 coordinates a transaction, named n1.1.1, by three-phase commit. n2 and n3 have voted yes,
        so n1 sends PreCommit to both.
      focus: [n1]
    - when: event 12
      say: >
        Only n2 receives it, and n1 crashes. The survivors must decide among themselves: commit if
        one of them is pre-committed, and otherwise abort.
      focus: [n2, n3]
    - when: event 19
      say: >
        While they wait for n1, they ask each other every 50 ms ("Inquire"). Each answers with its
        state ("Stands"), so each knows that the other is alive.
      focus: [n2, n3]
    - when: event 27
      say: >
        They ask a second time, and these answers are slow. The network is not partitioned, and
        neither of the two has crashed.
      focus: [n2, n3]
      ask: true
    - when: event 28
      say: >
        The bug: n2 has thrown the first answer away, and takes one silent round for a crash. It
        believes that it is the only survivor, and it is pre-committed, so it commits.
      focus: [n2]
    - when: event 29
      say: >
        n3 makes the same mistake, knows of no survivor that is pre-committed, and aborts. Half of
        the transaction has taken effect.
      focus: [n3]
    - when: event 28
      restored: true
      say: >
        The rule: a peer gets as much patience as the coordinator, so its first answer still counts.
        n2 knows that n3 is alive, and sends it PreCommit before it decides.
      focus: [n2]
    - when: event 45
      say: >
        Both commit. Where silence counts as a crash, the wait must be longer than any delay, and
        not just as long as the pause between two questions.
      focus: [n2, n3]
  try:
    - say: 'Keep the bug, but let the second answers arrive in time. Do they disagree?'
      replace: "  - hold n2<-n3 Stands\n  - run 10ms\n  - hold n3<-n2 Stands\n"
      by: "  - run 10ms\n"
      shows: >-
        No: both commit. On a fast network, this bug never shows.
  source:
    - 'Bernstein, Hadzilacos, Goodman: Concurrency Control and Recovery in Database Systems (1987), §7.5'
