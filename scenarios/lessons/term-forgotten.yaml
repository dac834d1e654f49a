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
  summary: 'A server has saved its vote, and restarts during the election.'
  level: core
  time: 3m
  needs: [lessons/vote-forgotten]
  hide: [indexes]
  rule: 'A server saves its current term on disk, together with its vote.'
  question: >
    n2 will now crash and restart. In correct Raft, in which term does it come back?
  choices:
    - 'Term 0'
    - 'Term 1'
    - 'Term 2'
  answer: 2
  hint: 'What does a server do with its vote when it hears of a higher term?'
  beats:
    - when: event 3
      say: >
        Again n1 and n3 are candidates in term 1. n1 wins with the vote of n2.
      focus: [n1, n2]
      ask: true
    - when: event 4
      say: >
        n2 has saved its vote, and crashes. The request of n3 is still on its way.
      focus: [n2]
    - when: event 5
      say: >
        This n2 did not save its term. It restarts in term 0, with its vote for n1.
      focus: [n2]
    - when: event 6
      say: >
        Term 1 looks new to n2, and a new term brings a new vote. It votes for n3.
      focus: [n2]
    - when: event 7
      say: >
        Term 1 has two leaders. A saved vote is useless without its term.
      focus: [n1, n3]
    - when: event 5
      restored: true
      say: >
        Back to the restart. This time n2 is still in term 1, where it has voted.
      focus: [n2]
    - when: event 7
      say: >
        n2 has refused n3, so only n1 leads term 1.
      focus: [n1, n3]
  source:
    - 'Ongaro, Ousterhout: In Search of an Understandable Consensus Algorithm (extended version), Figure 2: currentTerm is persistent'
  challenge:
    say: 'Make one server vote twice, so that a term has two leaders.'
    mutant: term-not-persisted
    goal: raft/election-safety
    max_actions: 6
    hint: 'Keep two candidates apart, and restart the third server between their requests.'
