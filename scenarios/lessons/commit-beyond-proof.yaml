# yaml-language-server: $schema=../../schema/scenario.schema.json
name: a follower commits beyond the entries that are known to match the leader's
protocol: raft
cluster_config: { nodes: 3 }
disk: { sync_ms: 0 }
seed: museum 1/3
mutants: [commit-beyond-last-new]
invariants: [raft/state-machine-safety]
schedule:
  - fire n1 election
  - deliver n3<-n1 RequestVote
  - deliver n1<-n3 RequestVoteReply
  - fire n3 election
  - deliver n2<-n3 RequestVote
  - deliver n3<-n2 RequestVoteReply
  - deliver n2<-n3 AppendEntries
  - deliver n3<-n2 AppendEntriesReply
  - fire n3 heartbeat
  - deliver n1<-n3 AppendEntries term=2 prev=0/0 +0 commit=1
after_schedule: stop
shows: [leader elected in n3, decided 1 in n1]
expect: { raft/state-machine-safety: violates }
lesson:
  title: 'How far may a follower commit?'
  summary: 'A follower hears how far the leader has committed, and has other entries there.'
  level: deep
  time: 5m
  needs: [lessons/figure-8]
  question: >
    The leader of term 2 announces that everything up to position 1 is committed. The follower n1
    has an entry at position 1 from its own time as leader, and applies it. What did it overlook?
  choices:
    - "That its entry may differ from the leader's"
    - 'That a heartbeat carries no entries'
  answer: 1
  hint: 'Two leaders of different terms may each write something to position 1.'
  beats:
    - when: leader elected in n1
      say: >
        n1 leads term 1 and appends an entry at position 1. No other server receives it.
      focus: [n1]
    - when: leader elected in n3
      say: >
        n3 hears nothing from n1 and times out. It leads term 2 and has a different entry at
        position 1.
      focus: [n3]
    - when: decided 1
      say: >
        n3 and n2 have the entry from term 2, so it is committed.
      focus: [n2, n3]
      ask: true
    - when: event 9
      say: >
        At a heartbeat of n3, n1 steps down and commits its own entry. But it may commit only as far
        as the heartbeat matches its log: position 0.
      focus: [n1]
  try:
    - say: 'Let n1 commit only what the message proves. What does it apply?'
      replace: 'mutants: [commit-beyond-last-new]'
      by: 'mutants: []'
      shows: 'Nothing: this heartbeat proves nothing about its log.'
  source:
    - 'Ongaro, Ousterhout: In Search of an Understandable Consensus Algorithm (extended version), Figure 2: AppendEntries, step 5 (index of last new entry)'
