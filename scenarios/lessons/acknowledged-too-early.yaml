# yaml-language-server: $schema=../../schema/scenario.schema.json
name: a follower acknowledges an entry before it is on disk, and loses it in a crash
protocol: raft
cluster_config: { nodes: 3 }
disk: { sync_ms: 1 }
seed: museum 1/1
mutants: [ack-before-fsync]
invariants: [raft/state-machine-safety]
schedule:
  - fire n3 election
  - deliver n3 disk
  - deliver n1<-n3 RequestVote
  - deliver n1 disk
  - deliver n3<-n1 RequestVoteReply
  - deliver n1<-n3 AppendEntries
  - deliver n3<-n1 AppendEntriesReply
  - deliver n3 disk
  - crash n1
  - restart n1
  - fire n1 election
  - deliver n1 disk
  - deliver n2<-n1 RequestVote
  - deliver n2 disk
  - deliver n1<-n2 RequestVoteReply
  - deliver n1 disk
  - deliver n2<-n1 AppendEntries
  - deliver n1<-n2 AppendEntriesReply
after_schedule: stop
shows: [decided 1 in n3, leader elected in n1]
expect: { raft/state-machine-safety: violates }
lesson:
  title: 'The reply before the write'
  summary: 'A follower acknowledges an entry that is not yet on its disk.'
  level: core
  time: 5m
  needs: [lessons/late-message-cuts]
  question: >
    A disk write takes a millisecond. To save that time, n1 acknowledges an entry before it is on
    disk. n3 counts the acknowledgement and commits. Then n1 loses power. Does it matter that one of
    the two copies is lost?
  choices:
    - 'No: n3 still has it'
    - 'Yes: a majority without n3 can elect a leader that lacks it'
  answer: 2
  hint: 'Which servers make a majority of three, and which of them have the entry?'
  beats:
    - when: leader elected
      say: >
        n3 leads term 1, and sends its first entry to the others. In this lesson, a write to disk
        takes a millisecond.
      focus: [n3]
    - when: event 5
      say: >
        n1 receives the entry and acknowledges it immediately. Its disk write has only started.
      focus: [n1]
    - when: decided 1
      say: >
        n3 believes that a majority, n3 and n1, has the entry.
      focus: [n3]
      ask: true
    - when: event 9
      say: >
        n1 crashes before the write completes, and restarts without the entry.
      focus: [n1]
      pause: true
    - when: event 14
      say: >
        The heartbeats of n3 are late, so n1 times out. n1 and n2, which both lack the entry, elect
        n1.
      focus: [n1, n2]
    - when: event 17
      say: >
        n1 commits another entry at index 1. The entry that n3 committed is lost.
      focus: [n1, n3]
  try:
    - say: 'Let n1 acknowledge only after its disk write. What does n3 commit?'
      replace: 'mutants: [ack-before-fsync]'
      by: 'mutants: []'
      shows: >-
        Nothing yet. The run stops where the early reply would arrive, because n1 is still writing.
  source:
    - 'Ongaro, Ousterhout: In Search of an Understandable Consensus Algorithm (extended version), §5.6'
