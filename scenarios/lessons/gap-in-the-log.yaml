# yaml-language-server: $schema=../../schema/scenario.schema.json
name: a follower appends an entry without checking the previous one
protocol: raft
cluster_config: { nodes: 3 }
disk: { sync_ms: 0 }
seed: 1
mutants: [no-prev-check]
invariants: [raft/log-matching]
schedule:
  - fire n1 election
  - deliver n2<-n1 RequestVote
  - deliver n1<-n2 RequestVoteReply
  - request n1 put key=x value=1
  - deliver n2<-n1 AppendEntries term=1 prev=1/1 +1 commit=0
after_schedule: stop
expect: { raft/log-matching: violates }
lesson:
  title: 'The missing entry'
  summary: 'A follower receives the second entry before the first.'
  level: core
  time: 3m
  needs: [lessons/vote-from-the-past]
  question: >
    The leader sends two entries in two messages, and the second one arrives first. The follower
    appends it to its empty log. What is at position 1 of its log now?
  choices:
    - 'The entry that belongs at position 2'
    - 'Nothing: it leaves a gap'
  answer: 1
  beats:
    - when: leader elected
      say: >
        n1 leads, and sends its first entry. That message is delayed.
      focus: [n1]
      ask: true
    - when: event 5
      say: >
        A client's x=1 arrives first, and says that it follows position 1, which n2 lacks. n2 skips
        the check that keeps logs equal, and they diverge permanently.
      focus: [n2]
  try:
    - say: 'Let n2 check the previous entry. What does it do?'
      replace: 'mutants: [no-prev-check]'
      by: 'mutants: []'
      shows: >-
        It rejects the entry and keeps an empty log. The leader must first send the earlier entry.
  source:
    - 'Ongaro, Ousterhout: In Search of an Understandable Consensus Algorithm (extended version), §5.3: the Log Matching Property'
