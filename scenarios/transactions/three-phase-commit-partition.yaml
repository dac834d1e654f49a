# yaml-language-server: $schema=../../schema/scenario.schema.json
name: a partition makes three-phase commit reach two different decisions
description: >
  n2 is pre-committed when n3 is partitioned. n1 assumes that n3 has crashed, and commits with n2.
  n3 assumes that n1 and n2 have crashed, knows of no pre-committed participant, and aborts.
  Timeouts can distinguish a crash from a partition only if message delay is bounded. Without that
  bound, no commit protocol is both safe and non-blocking with this few nodes (Skeen 1981; Gray and
  Lamport 2006, §1). The fix is a decision by majority: commit-over-raft.
protocol: three-phase-commit
options: { coordinator: n1, shards: [n2, n3], placement: { x: n2, y: n3 } }
cluster_config: { nodes: 3 }
network_assumptions: { latency_ms: 5 }
disk: { sync_ms: 0 }
duration: 3s
seed: 1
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
  - partition n1 n2 | n3
shows: [presume-failed]
expect: { transactions/atomicity: violates }
lesson:
  title: 'Three phases and a partition'
  summary: 'A protocol that was made to survive crashes meets a partition.'
  level: deep
  time: 4m
  needs: [transactions/heuristic-decision]
  question: >
    No server crashes, and the partition lasts. How does the transaction end?
  choices:
    - 'n2 commits, and n3 waits'
    - 'n2 waits, and n3 waits'
    - 'n2 commits, and n3 aborts'
  answer: 3
  hint: 'What does the partition look like from each side?'
  beats:
    - when: event 9
      say: >
        Three-phase commit adds a step. Both shards have voted yes on a transaction, named n1.1.1.
      focus: [n2, n3]
    - when: event 9
      say: >
        Before it commits, n1 tells them that all have agreed, in a PreCommit.
      focus: [n1]
    - when: event 10
      say: >
        If n1 crashes, the survivors decide. They commit only if one of them is pre-committed.
      focus: [n2]
    - when: event 12
      say: >
        The PreCommit for n3 is lost, and a partition cuts n3 off.
      focus: [n3]
      ask: true
    - when: event 17
      say: >
        n3 hears nothing. To n3, this looks like a crash of the two others.
      focus: [n3]
      pause: true
    - when: event 36
      say: >
        To n1, it looks as if n3 has crashed. So it commits with n2.
      focus: [n1, n2]
    - when: event 39
      say: >
        n3 knows of no PreCommit, and aborts.
      focus: [n3]
    - when: event 39
      say: >
        Every server has followed the protocol. But a timeout cannot tell a crash from a partition.
  try:
    - say: 'Let n3 crash instead of being partitioned. Do they still disagree?'
      replace: 'partition n1 n2 | n3'
      by: 'crash n3'
      shows: >-
        No: n1 and n2 commit, and n3 decides nothing while it is down. This is what the third phase
        was made for.
  source:
    - 'Skeen: Nonblocking Commit Protocols (1981)'
    - 'Gray, Lamport: Consensus on Transaction Commit (2006), §1'
  challenge:
    say: 'Make the shards disagree, although no rule is broken.'
    goal: transactions/atomicity
    max_actions: 3
    requests: ['txn ops=append:x:1,append:y:2']
    hint: 'Send the transaction to n1, and split a shard off while its PreCommit is in flight.'
