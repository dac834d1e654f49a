# yaml-language-server: $schema=../../schema/scenario.schema.json
name: a follower appends an entry without checking the previous one
protocol: raft
cluster_config: { nodes: 3 }
disk: { sync_ms: 0 }
seed: 1
mutants: [no-prev-check]
invariants: [raft/log-matching]
schedule:
  - fire n1 election
  - deliver n2<-n1 RequestVote
  - deliver n1<-n2 RequestVoteReply
  - request n1 put key=x value=1
  - deliver n2<-n1 AppendEntries term=1 prev=1/1 +1 commit=0
after_schedule: stop
expect: { raft/log-matching: violates }
lesson:
  title: 'The missing entry'
  summary: 'A follower receives the second entry before the first.'
  level: core
  time: 3m
  needs: [lessons/vote-from-the-past]
  hide: [indexes]
  rule: 'A follower accepts entries only if the entry before them matches that of the leader.'
  question: >
    x=1 arrives before the no-op. In correct Raft, what does n2 do?
  choices:
    - 'It appends x=1 to its log'
    - 'It leaves a gap before x=1'
    - 'It sends a refusal to n1'
  answer: 3
  hint: 'Can n2 tell whether it has missed something?'
  beats:
    - when: event 2
      say: >
        n1 wins term 1, and sends its no-op. Both messages are delayed.
      focus: [n1]
    - when: event 4
      say: >
        n1 adds x=1 at index 2. This message will reach n2 first.
      focus: [n1, n2]
      ask: true
    - when: event 5
      say: >
        This n2 checks nothing, and appends x=1 to its empty log, at index 1.
      focus: [n2]
    - when: event 5
      say: >
        Two different entries now have the same index and term. No later check can tell them apart.
      focus: [n1, n2]
    - when: event 4
      restored: true
      say: >
        Back to the message. Each AE names the index and term of the entry before its own.
      focus: [n2]
    - when: event 5
      say: >
        n2 lacks that entry, so it refuses (✗). n1 will go back, and send the no-op first.
      focus: [n2]
  source:
    - 'Ongaro, Ousterhout: In Search of an Understandable Consensus Algorithm (extended version), §5.3: the Log Matching Property'
  challenge:
    say: 'Make a follower store an entry at the wrong index.'
    mutant: no-prev-check
    goal: raft/log-matching
    max_actions: 5
    hint: 'Let a follower miss one entry, and receive the next.'
