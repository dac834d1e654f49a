# yaml-language-server: $schema=../../schema/scenario.schema.json
name: a delayed snapshot rolls a server back to an older state
protocol: raft
options: { snapshot_threshold: 1 }
cluster_config: { nodes: 3 }
disk: { sync_ms: 0 }
seed: museum 5/7
mutants: [stale-snapshot-rewinds]
invariants: [raft/monotonic-commit-index]
schedule:
  - fire n1 election
  - deliver n2<-n1 RequestVote
  - deliver n1<-n2 RequestVoteReply
  - deliver n2<-n1 AppendEntries
  - request n1 put key=x value=1
  - deliver n1<-n2 AppendEntriesReply
  - deliver n2<-n1 AppendEntries
  - deliver n3<-n1 AppendEntries term=1 prev=1/1 +1 commit=0
  - deliver n1<-n3 AppendEntriesReply
  - deliver n1<-n2 AppendEntriesReply
  - deliver n3<-n1 AppendEntries
  - deliver n1<-n3 AppendEntriesReply
  - deliver n3<-n1 AppendEntries term=1 prev=1/1 +1 commit=2
  - deliver n3<-n1 InstallSnapshot
after_schedule: stop
shows: [install-snapshot]
expect: { raft/monotonic-commit-index: violates }
lesson:
  title: 'A snapshot from the past'
  summary: 'A snapshot reaches a follower after newer entries.'
  level: deep
  time: 3m
  needs: [lessons/learner-counted]
  hide: [indexes]
  rule: 'A server ignores a snapshot that is not newer than what it has committed.'
  question: >
    Now the delayed snapshot arrives. In correct Raft, how far does the data of n3 reach afterwards?
  choices:
    - 'Up to index 0'
    - 'Up to index 1'
    - 'Up to index 2'
  answer: 3
  hint: 'Does the snapshot have anything that n3 lacks?'
  beats:
    - when: event 2
      say: >
        n1 wins term 1. Its log would grow for ever, unless it discarded old entries.
      focus: [n1]
    - when: event 6
      say: >
        So n1 replaces each applied entry by a snapshot: a copy of its data up to there.
      focus: [n1]
    - when: event 9
      say: >
        n3 lacks index 1, so n1 sends it the snapshot (IS). That message is delayed.
      focus: [n3]
    - when: event 12
      say: >
        An earlier message has brought n3 index 1. So n1 sends it x=1, which is committed at index 2.
      focus: [n1]
    - when: event 13
      say: >
        That entry arrives before the snapshot, and n3 commits it.
      focus: [n3]
      pause: true
      ask: true
    - when: event 14
      say: >
        This n3 installs the delayed snapshot. It falls back to index 1, and forgets x=1.
      focus: [n3]
    - when: event 13
      restored: true
      say: >
        Back to the delayed snapshot. It ends at index 1, and n3 has committed index 2.
      focus: [n3]
    - when: event 14
      say: >
        n3 ignores it, and keeps x=1.
      focus: [n3]
  try:
    - say: 'Keep the bug, but let no newer entry overtake the snapshot. Does n3 fall back?'
      replace: 'deliver n3<-n1 AppendEntries term=1 prev=1/1 +1 commit=2'
      by: 'drop n3<-n1 AppendEntries term=1 prev=1/1 +1 commit=2'
      shows: 'No. Only a network that reorders messages shows this bug.'
  source:
    - 'Ongaro, Ousterhout: In Search of an Understandable Consensus Algorithm (extended version), §7'
