# yaml-language-server: $schema=../../schema/scenario.schema.json
name: an entry stored on a majority is overwritten, because its leader committed it too early
description: >
  Figure 8 of the extended Raft paper, step by step, with a mutant that commits an entry from an
  earlier term by counting replicas. (a) n1 leads term 2 and replicates its entry only to n2. (b) n1
  crashes. n5 leads term 3 and writes a different entry at the same index. (c) n5 crashes. n1
  restarts, leads term 4 and replicates the old entry to n3. Three of five have it, so the mutant
  commits it. (d) n1 crashes. n5 can win term 5, because its last entry is from term 3, and
  overwrites the entry. Without the mutant, nothing is committed in (c), because a leader counts
  replicas only for entries from its own term (§5.4.2); see figure-8-clean.
protocol: raft
options: { max_entries: 1 }
cluster_config: { nodes: 5, failure_tolerance: 2 }
disk: { sync_ms: 0 }
duration: 5s
seed: 1
mutants: [commit-old-term]
initial: { n1: [1], n2: [1], n3: [1], n4: [1], n5: [1] }
schedule:
  # (a)
  - fire n1 election
  - deliver n2<-n1 RequestVote
  - deliver n3<-n1 RequestVote
  - deliver n1<-n2 RequestVoteReply
  - deliver n1<-n3 RequestVoteReply
  - deliver n2<-n1 AppendEntries
  - crash n1
  # (b) The first try is for term 2, in which n3 has voted.
  - fire n5 election
  - fire n5 election
  - deliver n3<-n5 RequestVote term=3
  - deliver n4<-n5 RequestVote term=3
  - deliver n5<-n3 RequestVoteReply term=3
  - deliver n5<-n4 RequestVoteReply term=3
  - crash n5
  # (c)
  - restart n1
  - fire n1 election
  - fire n1 election
  - deliver n2<-n1 RequestVote term=4
  - deliver n3<-n1 RequestVote term=4
  - deliver n1<-n2 RequestVoteReply term=4
  - deliver n1<-n3 RequestVoteReply term=4
  - deliver n3<-n1 AppendEntries term=4
  - deliver n1<-n3 AppendEntriesReply term=4
  - deliver n3<-n1 AppendEntries term=4
  - deliver n1<-n3 AppendEntriesReply term=4
  - deliver n2<-n1 AppendEntries term=4
  - deliver n1<-n2 AppendEntriesReply term=4
  - crash n1
  # (d) The first try is for term 4, in which n2 and n3 have voted.
  - restart n5
  - fire n5 election
  - fire n5 election
  - deliver n3<-n5 RequestVote term=5
  - deliver n4<-n5 RequestVote term=5
  - deliver n5<-n3 RequestVoteReply term=5
  - deliver n5<-n4 RequestVoteReply term=5
  - deliver n3<-n5 AppendEntries term=5
expect: { raft/leader-completeness: violates }
lesson:
  title: 'Figure 8: on a majority, but not committed'
  level: deep
  time: 8m
  needs: [lessons/short-log-wins]
  question: >
    The leader of term 4 finds an entry from term 2 in its log, and replicates it to three of five
    servers. Is it committed now?
  choices:
    - 'Yes: a majority has it'
    - 'No: it may still be overwritten'
  answer: 2
  hint: 'Which log is more up to date: one that ends in term 2, or one that ends in term 3?'
  beats:
    - when: event 6
      say: >
        (a) n1 leads term 2. Its entry reaches n2 only, then n1 crashes.
      focus: [n1, n2]
    - when: event 13
      say: >
        (b) n5 wins term 3 with votes from servers that lack the entry. It writes a different entry
        at the same index, and crashes.
      focus: [n5]
    - when: event 20
      say: >
        (c) n1 restarts and leads term 4.
      focus: [n1]
    - when: decided 2
      say: >
        Now the old entry is on n1, n2 and n3. n1 counts the replicas and commits it. Note the last
        entry in the log of n5.
      focus: [n1, n2, n3]
      pause: true
    - when: event 34
      say: >
        (d) n5 wins term 5, because its log ends in term 3, which is newer than term 2. It will
        overwrite the committed entry. The fix is to count replicas only for entries from the
        leader's own term. Older entries are committed along with those.
      focus: [n5]
  try:
    - say: 'Count replicas only for entries from the current term. What does n1 commit in (c)?'
      replace: 'mutants: [commit-old-term]'
      by: 'mutants: []'
      shows: 'Nothing, so no committed entry is overwritten.'
    - say: 'Go to step 34, press "What if it had been lost?" and run the fork. Which node leads term 5?'
  source:
    - 'Ongaro, Ousterhout: In Search of an Understandable Consensus Algorithm (extended version), §5.4.2, Figure 8'
