# yaml-language-server: $schema=../../schema/scenario.schema.json
name: two servers stand for election at once and split the vote
protocol: raft
cluster_config: { nodes: 4 }
disk: { sync_ms: 0 }
seed: 1
invariants: [raft/election-safety]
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
  time: 3m
  needs: [lessons/first-election]
  diagram: true
  hide: [indexes]
  question: >
    The remaining requests are about to arrive. Which candidate will lead term 1?
  choices:
    - 'The faster candidate'
    - 'Both candidates'
    - 'Neither candidate'
  answer: 3
  hint: 'How many of four servers are a majority?'
  beats:
    - when: event 1
      say: >
        n1 and n2 time out at the same moment. Both are candidates in term 1.
      focus: [n1, n2]
    - when: event 5
      say: >
        n3 votes for n1, and n4 for n2. Each candidate has two votes of four.
      focus: [n1, n2]
      ask: true
    - when: event 8
      say: >
        A server votes once in a term, so both refuse. A majority would take three votes.
      focus: [n3, n4]
    - when: event 9
      say: >
        Term 1 has no leader. Timeouts are random: this time n1 is first, and starts term 2.
      focus: [n1]
    - when: event 13
      say: >
        n1 wins without a rival. The split vote has only cost time.
      focus: [n1]
  try:
    - say: 'Use real timeouts instead of the script. Which server tries again first?'
      replace: "  - fire n1 election\n  - deliver n3<-n1 RequestVote term=2\n  - deliver n4<-n1 RequestVote term=2\n  - deliver n1<-n3 RequestVoteReply term=2\n  - deliver n1<-n4 RequestVoteReply term=2"
      by: '  - run until leader elected'
      shows: 'n2, and it wins term 2.'
  source:
    - 'Ongaro, Ousterhout: In Search of an Understandable Consensus Algorithm (extended version), §5.2'
