# yaml-language-server: $schema=../../schema/scenario.schema.json
name: a shard times out and commits on its own, while the other one aborts
description: >
  An in-doubt participant decides alone, like a heuristic outcome in XA. n2 and n3 have voted yes,
  and n1 is down. n2 times out and commits. n3 is paused and asks later. By then n1 has restarted,
  has no commit record, and presumes abort. Half of the transaction stays applied forever. The fix
  is to wait: see coordinator-crash-blocks and two-phase-commit-recovers.
protocol: two-phase-commit
options: { coordinator: n1, shards: [n2, n3], placement: { x: n2, y: n3 } }
cluster_config: { nodes: 3 }
network_assumptions: { latency_ms: 5 }
disk: { sync_ms: 0 }
duration: 3s
seed: 1
mutants: [2pc-timeout-commit]
schedule:
  - request n1 txn ops=append:x:1,append:y:2
  - deliver n2<-n1 Execute
  - deliver n1<-n2 Executed
  - deliver n3<-n1 Execute
  - deliver n1<-n3 Executed
  - deliver n2<-n1 Prepare
  - deliver n3<-n1 Prepare
  - crash n1
  - pause n3
  - run 600ms
  - restart n1
  - resume n3
invariants: [transactions/atomicity]
shows: [presume-abort]
expect: { transactions/atomicity: violates }
lesson:
  title: 'Tired of waiting'
  summary: 'A participant stops waiting for the coordinator, and decides by itself.'
  level: core
  time: 5m
  needs: [lessons/blocked-in-doubt]
  question: >
    Both shards have voted yes, and the coordinator is down. n2 times out and commits on its own,
    since all votes were yes. Then the coordinator restarts. What will it decide?
  choices:
    - 'Abort: it has no record of a decision'
    - 'Commit: it had two votes'
  answer: 1
  hint: 'What is on the disk of the coordinator?'
  beats:
    - when: event 7
      say: >
        Again n1 coordinates a transaction, named n1.1.1. n2 and n3 have prepared it, and their
        votes are in flight.
      focus: [n2, n3]
    - when: event 11
      say: >
        n1 crashes before the votes arrive: they are lost. n3 is paused, as by a long garbage
        collection.
      focus: [n1]
      ask: true
    - when: event 20
      say: >
        n2 has asked four times without a reply. Now it commits on its own.
      focus: [n2]
      pause: true
    - when: event 24
      say: >
        n1 has restarted, and n3 wakes up and asks it. n1 has no commit record, so it presumes
        abort.
      focus: [n1]
    - when: event 25
      say: >
        n3 aborts. Only half of the transaction is applied, and no later message can repair that.
      focus: [n2, n3]
  try:
    - say: 'Let n2 keep waiting. How does it end?'
      replace: 'mutants: [2pc-timeout-commit]'
      by: 'mutants: []'
      shows: 'n1 restarts and answers abort, so both abort. n2 has held its lock for 600 ms.'
  source:
    - 'X/Open XA, heuristic decisions'
    - 'Mohan, Lindsay, Obermarck: Transaction Management in the R* Distributed Database Management System (1986)'
