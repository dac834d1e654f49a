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
  time: 4m
  needs: [lessons/commit-beyond-proof]
  hide: [indexes]
  rule: 'Only voters count towards the majority that commits an entry.'
  question: >
    n1 and n4 have the new entry. In correct Raft, how many more copies does a commit need?
  choices:
    - 'No more copies'
    - 'One more copy'
    - 'Two more copies'
  answer: 2
  hint: 'Which servers can elect the next leader?'
  beats:
    - when: event 4
      say: >
        n1 leads three voters. n4 will join as a learner, which copies the log but cannot vote.
      focus: [n1, n4]
    - when: event 6
      say: >
        The change is an entry in the log: "learn n4". It does not reach n2 or n3.
      focus: [n1]
    - when: event 11
      say: >
        n4 copies the log of n1, and acknowledges the new entry.
      focus: [n1, n4]
      ask: true
    - when: event 12
      say: >
        This n1 counts the learner and commits, although no other voter has the entry.
      focus: [n1, n4]
      pause: true
    - when: event 15
      say: >
        n3 times out, and wins with n2. They are a majority of the voters, without the entry.
      focus: [n2, n3]
    - when: event 21
      say: >
        n3 commits another entry at index 2. The change that n1 committed is lost.
      focus: [n1, n3]
    - when: event 12
      restored: true
      say: >
        Back to the reply of n4. Only one of three voters has the entry, so n1 waits.
      focus: [n1]
    - when: event 21
      say: >
        n3 again commits its own entry at index 2. That is safe: the change was never committed.
      focus: [n1, n3]
  try:
    - say: 'Keep the bug, but let the change reach n3 too. Is it lost?'
      replace: '- fire n3 election'
      by: "- deliver n3<-n1 AppendEntries\n  - fire n3 election"
      shows: 'No: n3 leads with it. Two of three voters had it, as the rule demands.'
  source:
    - 'Ongaro: Consensus: Bridging Theory and Practice (dissertation), §4.2.1'
