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
  summary: 'A follower crashes while it writes an entry to its disk.'
  level: core
  time: 4m
  needs: [lessons/late-message-cuts]
  hide: [indexes]
  rule: 'A follower acknowledges an entry only once the entry is on its disk.'
  restore:
    replace: "  - deliver n3<-n1 AppendEntriesReply\n"
    by: ''
  question: >
    Only n1 receives the entry, and crashes before its write ends. In correct Raft, what does n3 do?
  choices:
    - 'It commits the entry'
    - 'It shortens its log'
    - 'It awaits a reply'
  answer: 3
  hint: 'What does an acknowledgement promise?'
  beats:
    - when: event 4
      say: >
        n3 wins term 1, and sends its no-op. In this lesson, a disk write takes time.
      focus: [n3]
      ask: true
    - when: event 5
      say: >
        This n1 acknowledges the entry at once, while its disk write has only begun.
      focus: [n1]
    - when: event 7
      say: >
        n3 counts two copies, its own and that of n1, and commits.
      focus: [n1, n3]
    - when: event 9
      say: >
        n1 crashes before its write ends, and restarts without the entry.
      focus: [n1]
      pause: true
    - when: event 14
      say: >
        n1 times out, and wins with the vote of n2. Neither has the entry.
      focus: [n1, n2]
    - when: event 17
      say: >
        n1 commits another entry at index 1. What n3 committed is lost.
      focus: [n1, n3]
    - when: event 5
      restored: true
      say: >
        Back to the entry's arrival. n1 starts its write, and does not reply yet.
      focus: [n1]
    - when: event 8
      say: >
        n1 crashes, and loses the entry again. But n3 has had no reply, and has not committed.
      focus: [n1, n3]
    - when: event 15
      say: >
        n1 wins with another entry at index 1. That is safe: the entry of n3 was never committed.
      focus: [n1, n3]
  try:
    - say: 'Keep the bug, but let the write end before the crash. What is lost?'
      replace: '- crash n1'
      by: "- deliver n1 disk\n  - crash n1"
      shows: 'Nothing: n1 leads with the entry. The bug needs a crash within one millisecond.'
  source:
    - 'Ongaro, Ousterhout: In Search of an Understandable Consensus Algorithm (extended version), §5.6'
