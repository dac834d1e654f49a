# yaml-language-server: $schema=../../schema/scenario.schema.json
name: a server that restarts forgets the term and votes in it again
protocol: raft
cluster_config: { nodes: 3 }
disk: { sync_ms: 0 }
seed: 1
mutants: [term-not-persisted]
invariants: [raft/election-safety]
schedule:
  - fire n1 election
  - fire n3 election
  - deliver n2<-n1 RequestVote
  - deliver n1<-n2 RequestVoteReply
  - crash n2
  - restart n2
  - deliver n2<-n3 RequestVote
  - deliver n3<-n2 RequestVoteReply
after_schedule: stop
expect: { raft/election-safety: violates }
lesson:
  title: 'The forgotten term'
  summary: 'A server saves its vote, but not the term in which it gave it.'
  level: core
  time: 4m
  needs: [lessons/vote-forgotten]
  question: >
    This time n2 persists its vote, but not its term. It votes for n1 in term 1, restarts, and
    believes that it is in term 0. Another request for term 1 arrives. Does the stored vote prevent
    a second vote?
  choices:
    - 'Yes: the vote is on the disk'
    - 'No: a newer term clears the vote'
  answer: 2
  hint: 'What does a server do with its vote when it hears of a higher term?'
  beats:
    - when: leader elected
      say: >
        n1 and n3 both stand for term 1. n1 wins with the vote of n2, while the request of n3 is
        delayed.
      focus: [n1, n2]
    - when: event 5
      say: >
        n2 crashes, and restarts in term 0. Its vote for n1 is still there.
      focus: [n2]
      ask: true
    - when: event 7
      say: >
        Term 1 looks new to n2, so it clears its vote and votes again. The term and the vote must be
        persisted together.
      focus: [n2, n3]
  try:
    - say: 'Let n2 persist the term too. Does it vote for n3?'
      replace: 'mutants: [term-not-persisted]'
      by: 'mutants: []'
      shows: 'No: it is still in term 1, and has already voted.'
  source:
    - 'Ongaro, Ousterhout: In Search of an Understandable Consensus Algorithm (extended version), Figure 2: currentTerm is persistent'
