# yaml-language-server: $schema=../../schema/scenario.schema.json
name: a learner's acknowledgement is counted, and a committed entry is lost
protocol: raft
options: { members: [n1, n2, n3], max_entries: 1 }
cluster_config: { nodes: 4 }
disk: { sync_ms: 0 }
seed: museum 2/2
mutants: [learner-counted]
invariants: [raft/state-machine-safety]
schedule:
  - fire n1 election
  - deliver n2<-n1 RequestVote
  - deliver n1<-n2 RequestVoteReply
  - deliver n3<-n1 AppendEntries
  - deliver n1<-n3 AppendEntriesReply
  - request n1 change-membership learn=n4
  - deliver n4<-n1 AppendEntries
  - deliver n1<-n4 AppendEntriesReply
  - deliver n4<-n1 AppendEntries
  - deliver n1<-n4 AppendEntriesReply
  - deliver n4<-n1 AppendEntries
  - deliver n1<-n4 AppendEntriesReply
  - fire n3 election
  - deliver n2<-n3 RequestVote
  - deliver n3<-n2 RequestVoteReply
  - deliver n2<-n3 AppendEntries
  - deliver n3<-n2 AppendEntriesReply
  - deliver n2<-n3 AppendEntries
  - deliver n3<-n2 AppendEntriesReply
  - deliver n2<-n3 AppendEntries
  - deliver n3<-n2 AppendEntriesReply
after_schedule: stop
shows: [reconfigure, decided 2 in n1, leader elected in n3]
expect: { raft/state-machine-safety: violates }
lesson:
  title: 'The learner that was counted'
  summary: 'A new server copies the log before it has a vote.'
  level: deep
  time: 6m
  needs: [lessons/commit-beyond-proof]
  question: >
    n4 is a learner: it receives entries but has no vote. n1 counts n4's acknowledgement towards the
    majority for an entry. Why does it matter which servers are counted?
  choices:
    - 'Election quorums must overlap with commit quorums'
    - 'It does not: the entry is on two servers'
  answer: 1
  beats:
    - when: leader elected in n1
      say: >
        n1 leads a cluster of three. n4 is to join it, at first as a learner: a server that copies
        the log but has no vote.
      focus: [n1]
    - when: event 6
      say: >
        n1 adds n4 as a learner. The change is an entry in the log of n1.
      focus: [n1, n4]
      ask: true
    - when: event 12
      say: >
        n4 acknowledges the entry, and n1 commits it although no other voter has it.
      focus: [n1, n4]
      pause: true
    - when: leader elected in n3
      say: >
        The heartbeats of n1 are late, so n3 times out and is elected. n2 and n3 are a majority of
        the voters, and neither of them has the entry.
      focus: [n2, n3]
    - when: event 21
      say: >
        n3 commits another entry at index 2. The change that n1 committed is lost.
      focus: [n1, n3]
  try:
    - say: 'Do not count n4. Is the entry committed?'
      replace: 'mutants: [learner-counted]'
      by: 'mutants: []'
      shows: >-
        No. Only one of three voters has it, so no promise is broken when n3 leads without it.
  source:
    - 'Ongaro: Consensus: Bridging Theory and Practice (dissertation), §4.2.1'
