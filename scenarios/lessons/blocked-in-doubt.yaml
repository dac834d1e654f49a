# yaml-language-server: $schema=../../schema/scenario.schema.json
name: the coordinator dies after the votes and the shards wait with their locks
protocol: two-phase-commit
options: { coordinator: n1, shards: [n2, n3], placement: { x: n2, y: n3 } }
cluster_config: { nodes: 3 }
disk: { sync_ms: 0 }
network_assumptions: { latency_ms: 5 }
duration: 3s
seed: 1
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
  - crash n1
  - run 300ms
after_schedule: stop
shows: [in-doubt]
expect: standstill
lesson:
  title: 'In doubt'
  summary: 'The coordinator of a two-phase commit crashes after the votes.'
  level: intro
  time: 3m
  needs: [lessons/retried-and-applied-twice]
  question: >
    n1 stays down. What do n2 and n3 do with the transaction?
  choices:
    - 'They commit it'
    - 'They abort it'
    - 'They leave it open'
  answer: 3
  hint: 'Could the coordinator have made a decision before it crashed? Which one?'
  beats:
    - when: event 4
      say: >
        n1 coordinates a transaction, named n1.1.1. It must write both x and y, or neither.
      focus: [n1]
    - when: event 4
      say: >
        n2 keeps x, and n3 keeps y. Each of these shards has locked its key.
      focus: [n2, n3]
    - when: event 7
      say: >
        Two-phase commit begins with Prepare. A shard that votes yes may no longer abort by itself.
      focus: [n2, n3]
    - when: event 9
      say: >
        Both have voted yes. n1 crashes before it announces a decision.
      focus: [n1]
      pause: true
      ask: true
    - when: event 17
      say: >
        The shards cannot know what n1 has decided. So they keep asking, and keep their locks.
      focus: [n2, n3]
    - when: event 34
      say: >
        Every transaction that needs x or y must wait too: two-phase commit blocks.
      focus: [n2, n3]
  try:
    - say: 'Let n1 restart immediately. What does it tell n2 and n3?'
      replace: '  - run 300ms'
      by: "  - restart n1\n  - run 300ms"
      shows: >-
        Abort. It has no decision on disk, so it cannot have announced one. The locks are released.
  source:
    - 'Skeen: Nonblocking Commit Protocols (1981)'
    - 'Gray, Lamport: Consensus on Transaction Commit (2006), §1'
