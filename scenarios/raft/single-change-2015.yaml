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
  time: 5m
  needs: [raft/membership-joint]
  hide: [indexes]
  rule: 'A leader commits an entry of its own term before it changes the configuration.'
  question: >
    n1 is now asked to add n5. In correct Raft, what must happen before n1 logs that change?
  choices:
    - 'Its no-op is committed'
    - 'n5 has voted for n1'
    - 'All four voters have agreed'
  answer: 1
  hint: 'Could another leader be changing the same configuration?'
  beats:
    - when: event 4
      say: >
        The voters are n1 to n4. n1 wins term 1, but its no-op reaches no other server.
      focus: [n1]
    - when: event 4
      say: >
        Lists that differ by one server need no joint configuration: their majorities always
        overlap.
      focus: [n5]
      ask: true
    - when: event 6
      say: >
        This n1 logs the change at once, as Raft's author first described it.
      focus: [n1]
    - when: event 6
      say: >
        No other server receives it. So only n1 has the list n1 to n5.
      focus: [n1, n5]
    - when: event 11
      say: >
        n2 hears nothing, times out, and wins term 2. Its list is still n1 to n4.
      focus: [n2]
    - when: event 17
      say: >
        n2 removes n1 at once, so its list is n2 to n4. It commits that with n3.
      focus: [n2, n3]
      pause: true
    - when: event 25
      say: >
        n1 crashes, restarts and times out. n1, n4 and n5 elect it: three of its list of five.
      focus: [n1, n4, n5]
    - when: event 28
      say: >
        n1 overwrites the committed change on n3.
      focus: [n3]
    - when: event 45
      say: >
        n1 commits its own log with n4 and n5. That majority includes neither n2 nor n3.
      focus: [n1, n2]
    - when: event 45
      say: >
        The lists of n1 and n2 differ by two servers. So their majorities need not overlap.
      focus: [n1, n2]
    - when: event 6
      restored: true
      say: >
        Back to the request. n1 has committed nothing in its term, so it refuses to add n5.
      focus: [n1]
    - when: event 13
      say: >
        n2 refuses to remove n1, for the same reason. The four voters stay.
      focus: [n2]
    - when: event 14
      say: >
        Once three voters have the no-op of n2, no server can win with a change from term 1.
      focus: [n2, n3]
  source:
    - 'Ongaro: bug in single-server membership changes, raft-dev, 10 July 2015'
  challenge:
    say: 'n1 to n4 are voters. Let two leaders remove each other, and lose a committed entry.'
    mutant: reconfig-before-own-term-commit
    goal: raft/leader-completeness
    max_actions: 8
    requests: ['change-membership remove=n2', 'change-membership remove=n1']
    hint: 'Split n1 off as it wins, and remove n2 there. As n2 wins, move n3 over to n1.'
