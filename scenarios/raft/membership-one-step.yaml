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
  time: 4m
  needs: [lessons/learner-counted]
  hide: [indexes]
  rule: 'A server that has stored the change needs both the old and the new majority.'
  question: >
    n4 will get the votes of n1 and n5, and n2 that of n3. In correct Raft, which will lead?
  choices:
    - 'Only n2 will'
    - 'Only n4 will'
    - 'Both will'
  answer: 1
  hint: 'Which of the two has a majority of the old three?'
  beats:
    - when: event 4
      say: >
        The list of voters is the configuration. n1 leads a configuration of three: n1, n2 and n3.
      focus: [n1, n2, n3]
    - when: event 6
      say: >
        n1 logs a change that adds n4 and n5. It binds each server that stores it, even uncommitted.
      focus: [n1]
    - when: event 6
      say: >
        In correct Raft, such a server needs two majorities: of the old three, and of the new five.
      focus: [n1]
    - when: event 11
      say: >
        Only n4 receives the change. n2 and n3 still count three voters.
      focus: [n4]
      ask: true
    - when: event 16
      say: >
        n4 times out, and n1 steps down to vote for it. This n4 wins with the new majority alone.
      focus: [n1, n4, n5]
      pause: true
    - when: event 19
      say: >
        n2 times out too, and wins two of the old three. Term 2 has two leaders.
      focus: [n2, n3]
    - when: event 16
      restored: true
      say: >
        This time n4 needs both majorities, and has only one of the old three. It does not win.
      focus: [n1, n4, n5]
    - when: event 19
      say: >
        So only n2 leads term 2. The next lesson follows such a change to its end.
      focus: [n2, n3]
  try:
    - say: 'Keep the bug, but let n2 receive the change too. Does n2 win?'
      replace: '  - fire n4 election'
      by: "  - deliver n2<-n1 AppendEntries\n  - fire n4 election"
      shows: 'No: n2 now needs three of five, and has two.'
  source:
    - 'Ongaro, Ousterhout: In Search of an Understandable Consensus Algorithm (extended version), §6, Figure 10'
  challenge:
    say: 'Add n4 and n5 in one step, and lose that committed change.'
    mutant: reconfig-one-step
    goal: raft/leader-completeness
    max_actions: 5
    requests: ['change-membership add=n4,n5']
    hint: 'Let n1 lead and commit. Split n2 and n3 off, and then send the change to n1.'
