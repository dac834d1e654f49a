# yaml-language-server: $schema=../../schema/scenario.schema.json
name: two servers stand for election at once and split the vote
protocol: raft
cluster_config: { nodes: 4 }
disk: { sync_ms: 0 }
seed: 1
schedule:
  - fire n1 election
  - fire n2 election
  - deliver n3<-n1 RequestVote
  - deliver n4<-n2 RequestVote
  - deliver n1<-n3 RequestVoteReply
  - deliver n2<-n4 RequestVoteReply
  - deliver n4<-n1 RequestVote
  - deliver n3<-n2 RequestVote
  - deliver n1<-n4 RequestVoteReply
  - fire n1 election
  - deliver n3<-n1 RequestVote term=2
  - deliver n4<-n1 RequestVote term=2
  - deliver n1<-n3 RequestVoteReply term=2
  - deliver n1<-n4 RequestVoteReply term=2
after_schedule: stop
shows: [vote-taken, election-failed, leader elected]
expect: standstill
lesson:
  title: 'Two against two'
  summary: 'Two candidates ask four servers for their votes at the same moment.'
  level: intro
  time: 4m
  needs: [lessons/first-election]
  diagram: true
  question: >
    Two of four servers time out at the same moment, and both ask for votes. Each gets one other
    vote. What happens in this term?
  choices:
    - 'The one with the higher number wins'
    - 'Each leads its own half'
    - 'Neither leads; they try again in the next term'
  answer: 3
  beats:
    - when: event 1
      say: >
        There are two candidates in term 1, and each has voted for itself.
      focus: [n1, n2]
      ask: true
    - when: event 5
      say: >
        Two votes each. Three of four would be a majority.
      focus: [n1, n2]
    - when: event 8
      say: >
        A server that has voted rejects the other candidate for the rest of the term.
      focus: [n3, n4]
    - when: leader elected
      say: >
        Timeouts are random, so n1 times out first, and wins term 2 without a rival. The term
        without a leader only cost time.
      focus: [n1]
  try:
    - say: 'Use real timeouts instead of the script. Which server tries again first?'
      replace: "  - fire n1 election\n  - deliver n3<-n1 RequestVote term=2\n  - deliver n4<-n1 RequestVote term=2\n  - deliver n1<-n3 RequestVoteReply term=2\n  - deliver n1<-n4 RequestVoteReply term=2"
      by: '  - run until leader elected'
      shows: 'n2, and it wins term 2.'
  source:
    - 'Ongaro, Ousterhout: In Search of an Understandable Consensus Algorithm (extended version), §5.2'
