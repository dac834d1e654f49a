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
  time: 5m
  needs: [lessons/retried-and-applied-twice]
  question: >
    A transaction writes x at n2 and y at n3. Both have voted yes. Then the coordinator n1 crashes
    before it announces a decision. What can n2 and n3 safely do?
  choices:
    - 'Commit: both have voted yes, they can ask each other'
    - 'Abort: the coordinator is gone'
    - 'Nothing but wait'
  answer: 3
  hint: 'Could the coordinator have made a decision before it crashed? Which one?'
  beats:
    - when: event 4
      say: >
        n1 coordinates a transaction, named n1.1.1, which must write both x and y, or neither. n2
        keeps x and n3 keeps y: each such shard has locked its key.
      focus: [n2, n3]
    - when: event 7
      say: >
        Prepare: a shard that votes yes can no longer abort, and keeps its locks.
      focus: [n2, n3]
    - when: event 9
      say: >
        n1 has received one vote when it crashes. The other is still in flight.
      focus: [n1]
      pause: true
      ask: true
    - when: event 15
      say: >
        n2 and n3 cannot know what n1 decided, so they keep asking and keep their locks. Every
        transaction that needs x or y waits too: two-phase commit blocks.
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
