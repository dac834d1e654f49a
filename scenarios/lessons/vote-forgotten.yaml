# yaml-language-server: $schema=../../schema/scenario.schema.json
name: a server that restarts forgets its vote and votes twice
protocol: raft
cluster_config: { nodes: 3 }
disk: { sync_ms: 0 }
seed: 1
mutants: [vote-not-persisted]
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
  title: 'The forgotten vote'
  summary: 'A server votes, and restarts without having saved its vote.'
  level: core
  time: 4m
  needs: [lessons/first-election]
  question: >
    n1 and n3 are both candidates in term 1. n2 votes for n1, crashes, and restarts. It did not
    write its vote to disk. Then the request from n3 arrives. What does n2 do?
  choices:
    - 'It votes for n3'
    - 'It refuses: it has voted in this term'
    - 'It asks n1 first'
  answer: 1
  hint: 'What is left of its state after a crash?'
  beats:
    - when: event 1
      say: >
        There are two candidates in one term. The vote of n2 decides the election.
      focus: [n1, n3]
    - when: leader elected
      say: >
        n2 has voted for n1, which leads term 1.
      focus: [n1, n2]
    - when: event 5
      say: >
        n2 has restarted. The crash erased its memory, and its disk has no vote.
      focus: [n2]
      pause: true
      ask: true
    - when: event 7
      say: >
        So it votes again in the same term, for the other candidate. The term now has two leaders,
        and writes acknowledged by either can be lost.
      focus: [n2, n3]
  try:
    - say: 'Let n2 write its vote to disk. Does it vote for n3?'
      replace: 'mutants: [vote-not-persisted]'
      by: 'mutants: []'
      shows: 'No: it remembers, and only n1 leads.'
    - say: 'Keep the bug, but remove the crash. Does anything fail?'
      replace: "  - crash n2\n  - restart n2\n"
      by: ''
      shows: >-
        No. This bug shows only if a server crashes at the wrong moment, which is why it survives
        testing.
  source:
    - 'Ongaro, Ousterhout: In Search of an Understandable Consensus Algorithm (extended version), Figure 2: votedFor is persistent'
  challenge:
    say: 'Make two leaders in one term.'
    mutant: vote-not-persisted
    goal: raft/election-safety
    max_actions: 6
    hint: >-
      Keep two candidates apart, and let the third server vote for both.
