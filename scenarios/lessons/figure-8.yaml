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
  time: 6m
  needs: [lessons/short-log-wins]
  hide: [indexes]
  rule: 'A leader commits entries of earlier terms only along with one of its own term.'
  question: >
    The replies are about to reach n1. In correct Raft, when does n1 commit x=1?
  choices:
    - 'When index 2 is on three servers'
    - 'When index 3 is on three servers'
    - 'When index 2 is on all five servers'
  answer: 2
  hint: 'Could n5 still win an election? Its log ends in term 3.'
  beats:
    - when: event 4
      say: >
        This run follows Figure 8 of the Raft paper. n1 wins term 2.
      focus: [n1]
    - when: event 8
      say: >
        n1 copies its no-op to all. It will get no reply, so index 1 stays uncommitted.
      focus: [n1]
    - when: event 11
      say: >
        n1 adds a client's x=1, which reaches only n2.
      focus: [n1, n2]
    - when: event 12
      say: >
        n1 crashes. x=1 is on two of five servers, and is not committed.
      focus: [n1]
    - when: event 17
      say: >
        n5 wins term 3 with the votes of n3 and n4. Its no-op takes index 2.
      focus: [n5]
    - when: event 18
      say: >
        n5 crashes before it has copied that entry to any server.
      focus: [n5]
    - when: event 25
      say: >
        n1 restarts, and wins term 4. It adds a no-op at index 3.
      focus: [n1]
    - when: event 28
      say: >
        n2 stores that no-op, but n3 needs x=1 first. Here each AE carries only one entry.
      focus: [n2, n3]
    - when: event 29
      say: >
        n3 stores x=1. Three of five servers now have this entry from term 2.
      focus: [n1, n2, n3]
      ask: true
    - when: event 31
      say: >
        This n1 counts three copies of x=1, and commits it (✓) too early.
      focus: [n1, n2, n3]
      pause: true
    - when: event 32
      say: >
        n1 is cut off. Look at the disk of n5: its log ends in term 3.
      focus: [n5]
    - when: event 35
      say: >
        n5 restarts, and times out until it is a candidate in term 5.
      focus: [n5]
    - when: event 39
      say: >
        n3 and n4 elect n5, although n3 has x=1. Their logs end in term 2, so they are behind.
      focus: [n3, n4, n5]
    - when: event 44
      say: >
        n5 overwrites x=1 on n3.
      focus: [n3]
    - when: event 47
      say: >
        n5 commits its own entry at index 2. The committed write x=1 is lost.
      focus: [n1, n5]
    - when: event 31
      restored: true
      say: >
        Back to the replies. Indexes 1 and 2 are from an earlier term, so n1 commits neither yet.
      focus: [n1]
    - when: event 31
      say: >
        n1 waits until a majority has its no-op of term 4. Then n5 could no longer win.
      focus: [n1, n2, n3]
    - when: event 31
      say: >
        The lamp is grey (○): nothing is committed, so it has nothing to compare.
      part: lamps
    - when: event 47
      say: >
        Here n5 wins first, and overwrites x=1 again. That is safe: no client was told "ok".
      focus: [n3, n5]
  try:
    - say: 'Let the no-op of term 4 reach n3 before n1 is cut off. Does n5 win?'
      replace: '- isolate n1'
      by: "- deliver n3<-n1 AppendEntries term=4 prev=2/2\n  - isolate n1"
      shows: 'No: the log of n3 now ends in term 4, so n3 refuses its vote.'
  source:
    - 'Ongaro, Ousterhout: In Search of an Understandable Consensus Algorithm (extended version), §5.4.2, Figure 8'
