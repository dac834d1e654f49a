# yaml-language-server: $schema=../../schema/scenario.schema.json
name: a vote for an older term is counted in the new one
protocol: raft
cluster_config: { nodes: 3 }
disk: { sync_ms: 0 }
seed: museum 2/6
mutants: [stale-vote-reply]
invariants: [raft/election-safety]
schedule:
  - fire n2 election
  - deliver n1<-n2 RequestVote
  - fire n1 election
  - deliver n3<-n1 RequestVote
  - deliver n1<-n3 RequestVoteReply
  - fire n2 election
  - deliver n2<-n1 RequestVoteReply
after_schedule: stop
expect: { raft/election-safety: violates }
lesson:
  title: 'A vote from the past'
  summary: 'A vote arrives after the candidate has begun its next election.'
  level: core
  time: 4m
  needs: [lessons/term-forgotten]
  diagram: true
  question: >
    n2 is a candidate in term 1, and the vote from n1 is delayed. Meanwhile n2 tries again in term
    2. Now the old vote arrives, and n2 counts it. Is the vote still valid?
  choices:
    - 'Yes: n1 did vote for n2'
    - 'No: it was for an earlier term, and n1 may have voted again since'
  answer: 2
  beats:
    - when: event 1
      say: >
        n1 votes for n2 in term 1. Its reply is in flight.
      focus: [n1, n2]
    - when: leader elected
      say: >
        n1 hears from no leader. n1 has started term 2 itself and won it, with the vote of n3.
      focus: [n1, n3]
    - when: event 5
      say: >
        No message of n1 has reached n2. It times out again, and also becomes a candidate in term 2.
      focus: [n2]
      pause: true
      ask: true
    - when: event 6
      say: >
        The vote from term 1 arrives and is counted for term 2, which now has two leaders. Messages
        can be delayed, duplicated or lost, so a receiver must always check their term first.
      focus: [n2]
  try:
    - say: 'Let n2 check the term of the vote. Does it lead?'
      replace: 'mutants: [stale-vote-reply]'
      by: 'mutants: []'
      shows: 'No: the vote is from term 1 and n2 is in term 2, so it is ignored.'
  source:
    - 'Ongaro, Ousterhout: In Search of an Understandable Consensus Algorithm (extended version), §5.1'
