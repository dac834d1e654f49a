# yaml-language-server: $schema=../../schema/scenario.schema.json
name: a server with a shorter log is elected and a committed entry is gone
protocol: raft
cluster_config: { nodes: 3 }
disk: { sync_ms: 0 }
seed: 1
mutants: [vote-skip-log-check]
invariants: [raft/state-machine-safety]
schedule:
  - fire n1 election
  - deliver n2<-n1 RequestVote
  - deliver n1<-n2 RequestVoteReply
  - deliver n3<-n1 AppendEntries
  - deliver n1<-n3 AppendEntriesReply
  - fire n2 election
  - deliver n3<-n2 RequestVote
  - deliver n2<-n3 RequestVoteReply
  - deliver n3<-n2 AppendEntries
  - deliver n2<-n3 AppendEntriesReply
after_schedule: stop
shows: [decided 1, leader elected in n2, truncate]
expect: { raft/state-machine-safety: violates }
lesson:
  title: 'The vote without a log check'
  summary: 'A candidate with an empty log asks for votes.'
  level: core
  time: 4m
  needs: [lessons/gap-in-the-log]
  question: >
    n1 has committed an entry, which is on n1 and n3. n2 has an empty log and asks n3 for its vote.
    n3 votes for the first candidate that asks, without comparing logs. What is lost?
  choices:
    - 'The committed entry: the new leader does not have it'
    - 'Nothing: the entry is on two servers of three'
  answer: 1
  beats:
    - when: leader elected
      say: >
        n1 leads term 1, and sends its first entry to the others. In this lesson, a server votes
        without comparing the logs.
      focus: [n1]
    - when: decided 1
      say: >
        n3 has the entry, so n1 commits it and may answer a client. The copy for n2 is delayed.
      focus: [n1, n3]
    - when: event 5
      say: >
        The heartbeats of n1 are late, so n2 times out. It becomes a candidate for term 2 with an
        empty log.
      focus: [n2]
      pause: true
      ask: true
    - when: event 7
      say: >
        n3 has voted for a server that lacks a committed entry. A leader never copies entries from
        followers, so a voter must reject a candidate whose log is behind its own.
      focus: [n2, n3]
    - when: event 9
      say: >
        n2 overwrites the entry on n3 and commits its own. n1 and n2 have now applied different
        entries at index 1.
      focus: [n2, n3]
  try:
    - say: 'Let n3 compare the logs before it votes. Does n2 win?'
      replace: 'mutants: [vote-skip-log-check]'
      by: 'mutants: []'
      shows: 'No: n3 has an entry that n2 lacks, and refuses.'
  source:
    - 'Ongaro, Ousterhout: In Search of an Understandable Consensus Algorithm (extended version), §5.4.1'
  challenge:
    say: 'Lose a committed entry.'
    mutant: vote-skip-log-check
    goal: raft/leader-completeness
    max_actions: 5
    hint: >-
      Let one server miss an entry. Then time it out until its term is the highest.
