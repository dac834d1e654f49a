# yaml-language-server: $schema=../../schema/scenario.schema.json
name: growing from three servers to five in one step elects two leaders in one term
description: >
  Figure 10 of the extended Raft paper. The mutant n1 logs the five-server configuration directly,
  and only n4 receives it. n1, n4 and n5 are a majority of the new configuration, while n2 and n3
  are still a majority of the old one. The two majorities do not overlap, so both elect a leader for
  term 2. The fix is in membership-joint. Only Election Safety is checked here;
  raft/configuration-change would catch the bug as soon as n1 logs the change.
protocol: raft
options: { members: [n1, n2, n3], max_entries: 1 }
cluster_config: { nodes: 5 }
disk: { sync_ms: 0 }
duration: 5s
seed: 1
mutants: [reconfig-one-step]
invariants: [raft/election-safety]
schedule:
  # n1 leads three servers, and its no-op is committed.
  - fire n1 election
  - deliver n2<-n1 RequestVote
  - deliver n1<-n2 RequestVoteReply
  - deliver n2<-n1 AppendEntries
  - deliver n1<-n2 AppendEntriesReply
  - request n1 change-membership add=n4,n5
  # n4 gets both entries, n2 and n3 nothing.
  - deliver n4<-n1 AppendEntries
  - deliver n1<-n4 AppendEntriesReply
  - deliver n4<-n1 AppendEntries prev=0/0
  - deliver n1<-n4 AppendEntriesReply
  - deliver n4<-n1 AppendEntries prev=1/1
  # n4 campaigns for term 2 in the new configuration, and n2 in the old one.
  - fire n4 election
  - deliver n1<-n4 RequestVote
  - deliver n5<-n4 RequestVote
  - deliver n4<-n1 RequestVoteReply
  - deliver n4<-n5 RequestVoteReply
  - fire n2 election
  - deliver n3<-n2 RequestVote
  - deliver n2<-n3 RequestVoteReply
after_schedule: stop
shows: [reconfigure, leader elected in n4]
expect: { raft/election-safety: violates }
lesson:
  title: 'From three to five in one step'
  summary: 'A cluster grows, and its servers hear of that at different times.'
  level: deep
  time: 6m
  needs: [lessons/learner-counted]
  question: >
    A cluster grows from three servers to five. Each server switches as soon as it receives the new
    configuration. Can there be two majorities with no server in common?
  choices:
    - 'No: five is more than three'
    - 'Yes: two of the old three, and three of the new five'
  answer: 2
  beats:
    - when: leader elected in n1
      say: >
        The list of servers that may vote is called the configuration. n1 leads a configuration of
        three, n1, n2 and n3, and is about to add n4 and n5.
      focus: [n1]
    - when: event 11
      say: >
        n4 has heard of the new configuration; n2 and n3 have not.
      focus: [n4]
      ask: true
    - when: leader elected in n4
      say: >
        The heartbeats of n1 are late, so n4 times out, and n1 steps down to vote for it. n1, n4 and
        n5 are three of five: n4 leads term 2 in the new configuration.
      focus: [n1, n4, n5]
      pause: true
    - when: event 19
      say: >
        n2 has heard nothing and times out too. n2 and n3 are two of the old three, so term 2 has a
        second leader.
      focus: [n2, n3]
  try:
    - say: 'Let n1 announce the change first (joint consensus). Does n4 win?'
      replace: 'mutants: [reconfig-one-step]'
      by: 'mutants: []'
      shows: >-
        No: until the change is done n4 also needs two of the old three, and has one. Only n2 leads
        term 2.
  source:
    - 'Ongaro, Ousterhout: In Search of an Understandable Consensus Algorithm (extended version), §6, Figure 10'
