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
  hide: [indexes]
  rule: 'A server refuses its vote to a candidate whose log is behind its own.'
  question: >
    The request of n2 reaches n3. In correct Raft, what does n3 do?
  choices:
    - 'It follows n2, and votes for it'
    - 'It enters term 2, and refuses'
    - 'It stays behind, and is silent'
  answer: 2
  hint: 'Compare the terms first, and then the logs.'
  beats:
    - when: event 2
      say: >
        n1 wins term 1, and sends its no-op to the others.
      focus: [n1]
    - when: event 4
      say: >
        n3 has the entry, so n1 commits it. The copy for n2 is delayed.
      focus: [n1, n3]
    - when: event 5
      say: >
        n2 hears nothing, and times out. It is a candidate for term 2, with an empty log.
      focus: [n2]
      pause: true
      ask: true
    - when: event 7
      say: >
        This n3 does not compare the logs. n2 wins, although it lacks a committed entry.
      focus: [n2, n3]
    - when: event 8
      say: >
        A leader never takes entries from its followers. n2 overwrites the entry on n3.
      focus: [n3]
    - when: event 9
      say: >
        n2 commits its own entry at index 1. What n1 committed there is lost.
      focus: [n1, n2]
    - when: event 6
      restored: true
      say: >
        Back to the request. n3 enters term 2, but refuses its vote: n2 is behind.
      focus: [n3]
    - when: event 7
      say: >
        n2 cannot win, because n1 would refuse too. The committed entry is safe.
      focus: [n2, n3]
  source:
    - 'Ongaro, Ousterhout: In Search of an Understandable Consensus Algorithm (extended version), §5.4.1'
  challenge:
    say: 'Lose a committed entry.'
    mutant: vote-skip-log-check
    goal: raft/leader-completeness
    max_actions: 5
    hint: >-
      Let one server miss an entry. Then time it out until its term is the highest.
