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
  summary: 'The coordinator stays down for a long time, and then returns.'
  level: core
  time: 3m
  needs: [lessons/blocked-in-doubt]
  rule: "A shard that has voted yes waits for the coordinator's decision."
  question: >
    n1 restarts much later. In correct two-phase commit, how does the transaction end?
  choices:
    - 'Both shards abort'
    - 'Both shards commit'
    - 'Both shards block'
  answer: 1
  hint: 'What is on the disk of the coordinator?'
  beats:
    - when: event 7
      say: >
        Again n1 coordinates a transaction, named n1.1.1. The yes votes of n2 and n3 are in flight.
      focus: [n2, n3]
    - when: event 11
      say: >
        n1 crashes, so the votes are lost. n3 is paused, as by a long garbage collection.
      focus: [n1, n3]
      ask: true
    - when: event 20
      say: >
        This n2 asks four times, gets no reply, and commits on its own.
      focus: [n2]
      pause: true
    - when: event 24
      say: >
        n1 restarts, and n3 asks it. n1 has no record of a commit, so it answers Abort.
      focus: [n1]
    - when: event 25
      say: >
        n3 aborts. Half of the transaction is applied, and no later message can repair that.
      focus: [n2, n3]
    - when: event 35
      restored: true
      say: >
        This time n2 keeps asking, and holds its lock for as long as n1 is down.
      focus: [n2]
    - when: event 45
      say: >
        n1 restarts, and answers Abort to both. The shards agree.
      focus: [n2, n3]
  source:
    - 'X/Open XA, heuristic decisions'
    - 'Mohan, Lindsay, Obermarck: Transaction Management in the R* Distributed Database Management System (1986)'
  challenge:
    say: 'Make one shard commit while the other aborts.'
    mutant: 2pc-timeout-commit
    goal: transactions/atomicity
    max_actions: 5
    requests: ['txn ops=append:x:1,append:y:2']
    hint: 'Send the transaction to n1. Split a shard off just as it has sent its vote.'
