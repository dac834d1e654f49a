# yaml-language-server: $schema=../../schema/scenario.schema.json
name: a write that was committed by counting its replicas is overwritten
protocol: raft
options: { max_entries: 1 }
cluster_config: { nodes: 5 }
disk: { sync_ms: 0 }
seed: 1
mutants: [commit-old-term]
invariants: [raft/state-machine-safety]
initial:
  n1: { term: 1, log: [] }
  n2: { term: 1, log: [] }
  n3: { term: 1, log: [] }
  n4: { term: 1, log: [] }
  n5: { term: 1, log: [] }
schedule:
  # (a)
  - fire n1 election
  - deliver n2<-n1 RequestVote
  - deliver n3<-n1 RequestVote
  - deliver n1<-n2 RequestVoteReply
  - deliver n1<-n3 RequestVoteReply
  - deliver n2<-n1 AppendEntries
  - deliver n3<-n1 AppendEntries
  - deliver n4<-n1 AppendEntries
  - deliver n5<-n1 AppendEntries
  - request n1 put x 1
  - deliver n2<-n1 AppendEntries
  - crash n1
  # (b)
  - fire n5 election
  - deliver n3<-n5 RequestVote
  - deliver n4<-n5 RequestVote
  - deliver n5<-n3 RequestVoteReply
  - deliver n5<-n4 RequestVoteReply
  - crash n5
  # (c) The first try is for term 3, in which n3 has voted.
  - restart n1
  - fire n1 election
  - fire n1 election
  - deliver n2<-n1 RequestVote term=4
  - deliver n3<-n1 RequestVote term=4
  - deliver n1<-n2 RequestVoteReply term=4
  - deliver n1<-n3 RequestVoteReply term=4
  - deliver n2<-n1 AppendEntries term=4
  - deliver n3<-n1 AppendEntries term=4
  - deliver n1<-n3 AppendEntriesReply term=4
  - deliver n3<-n1 AppendEntries term=4
  - deliver n1<-n3 AppendEntriesReply term=4
  - deliver n1<-n2 AppendEntriesReply term=4
  # A crash, as in the paper, would erase the commit index of n1 from the picture.
  - isolate n1
  # (d) The first try is for term 4, in which n2 and n3 have voted.
  - restart n5
  - fire n5 election
  - fire n5 election
  - deliver n3<-n5 RequestVote term=5
  - deliver n4<-n5 RequestVote term=5
  - deliver n5<-n3 RequestVoteReply term=5
  - deliver n5<-n4 RequestVoteReply term=5
  - deliver n3<-n5 AppendEntries term=5
  - deliver n4<-n5 AppendEntries term=5
  - deliver n5<-n3 AppendEntriesReply term=5
  - deliver n5<-n4 AppendEntriesReply term=5
  - deliver n3<-n5 AppendEntries term=5
  - deliver n4<-n5 AppendEntries term=5
  - deliver n5<-n3 AppendEntriesReply term=5
  - deliver n5<-n4 AppendEntriesReply term=5
after_schedule: stop
shows: [old-term-committed, leader elected in n5, truncate]
expect: { raft/state-machine-safety: violates }
lesson:
  title: 'Figure 8: an old entry on a majority'
  summary: 'A leader finds an entry of an earlier term on a majority of the servers.'
  level: deep
  time: 8m
  needs: [lessons/short-log-wins]
  question: >
    The leader of term 4 has copied x=1, from term 2, so that three of five servers have it. May it
    commit the write now?
  choices:
    - 'Yes: a majority has it'
    - 'No: it may still be overwritten'
  answer: 2
  hint: 'Which log is more up to date: one that ends in term 2, or one that ends in term 3?'
  beats:
    - when: event 12
      say: >
        This run follows Figure 8 of the Raft paper, whose steps have letters. (a) n1 leads term 2,
        copies a client's x=1 only to n2, and crashes.
      focus: [n1, n2]
    - when: event 18
      say: >
        (b) n5 wins term 3 with votes from servers that lack x=1. It puts an entry of its own at
        index 2, and crashes.
      focus: [n5]
    - when: event 29
      say: >
        (c) n1 restarts, and wins term 4 at its second try. It copies x=1 to n3.
      focus: [n1, n3]
      ask: true
    - when: decided 2
      say: >
        n1 counts three replicas of x=1, and commits it (✓). Look at the disk of n5: could n5 win an
        election?
      focus: [n1, n2, n3]
      pause: true
    - when: leader elected in n5
      say: >
        (d) n1 is cut off (in the paper, it crashes). n5 restarts, times out twice and wins, because
        its last entry has a later term than x=1.
      focus: [n5]
    - when: event 44
      say: >
        n5 overwrites x=1 on n3.
      focus: [n3]
    - when: event 47
      say: >
        n5 commits its own entry at index 2, and the committed write is lost. A leader may commit an
        old entry only along with one of its own term.
      focus: [n5]
  try:
    - say: 'Count replicas only for entries of the current term. Is x=1 ever committed?'
      replace: 'mutants: [commit-old-term]'
      by: 'mutants: []'
      shows: 'No. It is still overwritten, but no client was told that it was stored.'
    - say: 'Let the entry of term 4 reach n3 too before n1 is cut off. Does n5 win term 5?'
      replace: '- isolate n1'
      by: "- deliver n3<-n1 AppendEntries term=4 prev=2/2\n  - isolate n1"
      shows: 'No: the log of n3 now ends in term 4, so n3 refuses its vote. This is case (e).'
  source:
    - 'Ongaro, Ousterhout: In Search of an Understandable Consensus Algorithm (extended version), §5.4.2, Figure 8'
