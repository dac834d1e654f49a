# yaml-language-server: $schema=../../schema/scenario.schema.json
name: two leaders change one server each, and a committed entry is lost
description: >
  The bug in the dissertation (§4.1) that Ongaro corrected in 2015; the mutant omits the correction.
  n1 leads four servers in term 1 and adds n5, but no other server receives the change. n2 leads
  term 2 and removes n1, which n2 and n3 commit as a majority of n2, n3 and n4. n1 returns with its
  five-server configuration and wins term 3 with n4 and n5. Each change involved one server, but
  both started from the same configuration, and the majorities n1, n4, n5 and n2, n3 do not overlap.
  With the correction, a leader first commits an entry in its own term; see
  single-change-2015-cured.
protocol: raft
options: { members: [n1, n2, n3, n4], max_entries: 1 }
cluster_config: { nodes: 5 }
disk: { sync_ms: 0 }
duration: 5s
seed: 1
mutants: [reconfig-before-own-term-commit]
invariants: [raft/state-machine-safety]
schedule:
  - fire n1 election
  - deliver n2<-n1 RequestVote
  - deliver n3<-n1 RequestVote
  - deliver n1<-n2 RequestVoteReply
  - deliver n1<-n3 RequestVoteReply
  - request n1 change-membership add=n5
  # Term 2: n2, n3 and n4 are a majority of their four-server configuration.
  - fire n2 election
  - deliver n3<-n2 RequestVote
  - deliver n4<-n2 RequestVote
  - deliver n2<-n3 RequestVoteReply
  - deliver n2<-n4 RequestVoteReply
  - request n2 change-membership remove=n1
  - deliver n3<-n2 AppendEntries +1
  - deliver n3<-n2 AppendEntries prev=1/2
  - deliver n2<-n3 AppendEntriesReply
  - deliver n2<-n3 AppendEntriesReply
  # Term 3: n1, n4 and n5 are a majority of n1's five-server configuration.
  - crash n1
  - restart n1
  - fire n1 election
  - fire n1 election
  - deliver n4<-n1 RequestVote term=3
  - deliver n5<-n1 RequestVote term=3
  - deliver n1<-n4 RequestVoteReply
  - deliver n1<-n5 RequestVoteReply
  # n1 overwrites the log of n3, and commits its own with n4 and n5.
  - deliver n3<-n1 AppendEntries term=3
  - deliver n1<-n3 AppendEntriesReply term=3
  - deliver n3<-n1 AppendEntries term=3
  - deliver n1<-n3 AppendEntriesReply term=3
  - deliver n4<-n1 AppendEntries term=3
  - deliver n1<-n4 AppendEntriesReply term=3
  - deliver n4<-n1 AppendEntries term=3
  - deliver n1<-n4 AppendEntriesReply term=3
  - deliver n4<-n1 AppendEntries term=3
  - deliver n1<-n4 AppendEntriesReply term=3
  - deliver n4<-n1 AppendEntries term=3
  - deliver n1<-n4 AppendEntriesReply term=3
  - deliver n5<-n1 AppendEntries term=3
  - deliver n1<-n5 AppendEntriesReply term=3
  - deliver n5<-n1 AppendEntries term=3
  - deliver n1<-n5 AppendEntriesReply term=3
  - deliver n5<-n1 AppendEntries term=3
  - deliver n1<-n5 AppendEntriesReply term=3
  - deliver n5<-n1 AppendEntries term=3
  - deliver n1<-n5 AppendEntriesReply term=3
shows: [reconfigure, reconfigure, truncate]
expect: { raft/state-machine-safety: violates }
lesson:
  title: 'The bug in the dissertation'
  summary: 'Two leaders in a row each add or remove a single server.'
  level: deep
  time: 8m
  needs: [raft/membership-joint]
  question: >
    If only one server is added or removed at a time, the old and new majorities always overlap, so
    a new leader may start a change immediately. The Raft dissertation said so for a year. What is
    wrong with it?
  choices:
    - 'Two leaders may each make one change to the same configuration'
    - 'One server at a time is too slow'
  answer: 1
  hint: 'Compare the configurations of n1 and n2 at the end.'
  beats:
    - when: event 6
      say: >
        n1 leads four servers in term 1 and adds n5. No other server receives the change.
      focus: [n1]
    - when: leader elected in n2
      say: >
        n2 hears nothing from n1 and times out. It leads term 2 with n3 and n4, and has never heard
        of n5.
      focus: [n2]
    - when: decided 2
      say: >
        n2 removes n1. The change is on n2 and n3, a majority of n2, n3 and n4, so it is committed.
      focus: [n2, n3]
      pause: true
      ask: true
    - when: event 25
      say: >
        n1 crashes, and returns with its configuration of n1 to n5. It times out and wins term 3
        with n4 and n5, although none of them has the committed change.
      focus: [n1, n4, n5]
    - when: event 28
      say: >
        n1 overwrites the committed change on n3.
      focus: [n3]
    - when: event 45
      say: >
        n1 commits its own log with n4 and n5, while n2 has applied other entries. The 2015 fix is
        that a leader first commits an entry in its own term.
      focus: [n1, n2]
  try:
    - say: 'Restore the 2015 rule. How does n1 respond to the request to add n5?'
      replace: 'mutants: [reconfig-before-own-term-commit]'
      by: 'mutants: []'
      shows: >-
        Not yet: it has committed nothing in its own term. Nor has n2, and the run ends there.
  source:
    - 'Ongaro: bug in single-server membership changes, raft-dev, 10 July 2015'
