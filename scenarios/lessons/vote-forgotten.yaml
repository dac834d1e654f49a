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
  summary: 'A server votes, crashes, and is asked for its vote again.'
  level: core
  time: 4m
  needs: [lessons/first-election]
  hide: [indexes]
  rule: 'A server saves its vote on disk before it replies.'
  question: >
    n2 restarts, and the request of n3 arrives. In correct Raft, what does n2 do?
  choices:
    - 'It refuses the request'
    - 'It grants the request'
    - 'It passes it on to n1'
  answer: 1
  hint: 'What would happen if both candidates got its vote?'
  beats:
    - when: event 1
      say: >
        n1 and n3 are both candidates in term 1. The vote of n2 decides.
      focus: [n1, n3]
    - when: event 2
      say: >
        The request of n1 arrives first, and n2 votes for it.
      focus: [n2]
    - when: event 3
      say: >
        n1 leads term 1. The request of n3 is still on its way.
      focus: [n1]
    - when: event 4
      say: >
        n2 crashes, and loses all that it kept only in memory.
      focus: [n2]
      ask: true
    - when: event 5
      say: >
        This n2 did not save its vote, so it restarts without one.
      focus: [n2]
      pause: true
    - when: event 6
      say: >
        It votes again in term 1, now for n3.
      focus: [n2]
    - when: event 7
      say: >
        Term 1 has two leaders. They could commit different entries at the same index.
      focus: [n1, n3]
    - when: event 5
      restored: true
      say: >
        Back to the restart. This time n2 reads its vote for n1 from its disk.
      focus: [n2]
    - when: event 7
      say: >
        n2 has refused n3, so only n1 leads term 1.
      focus: [n1, n3]
  try:
    - say: 'Keep the bug, but remove the crash. Does anything fail?'
      replace: "  - crash n2\n  - restart n2\n"
      by: ''
      shows: 'No. This bug needs a crash at the wrong moment, which is why it survives testing.'
  source:
    - 'Ongaro, Ousterhout: In Search of an Understandable Consensus Algorithm (extended version), Figure 2: votedFor is persistent'
  challenge:
    say: 'Make two leaders in one term.'
    mutant: vote-not-persisted
    goal: raft/election-safety
    max_actions: 6
    hint: >-
      Keep two candidates apart, and let the third server vote for both.
