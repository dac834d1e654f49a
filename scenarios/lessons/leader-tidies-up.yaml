# yaml-language-server: $schema=../../schema/scenario.schema.json
name: a new leader drops entries that it does not know to be committed
protocol: raft
cluster_config: { nodes: 3 }
disk: { sync_ms: 0 }
seed: 1
mutants: [leader-truncates-own-log]
invariants: [raft/leader-completeness]
schedule:
  - fire n1 election
  - deliver n2<-n1 RequestVote
  - deliver n1<-n2 RequestVoteReply
  - deliver n2<-n1 AppendEntries
  - deliver n1<-n2 AppendEntriesReply
  - fire n2 election
  - deliver n3<-n2 RequestVote
  - deliver n2<-n3 RequestVoteReply
after_schedule: stop
shows: [decided 1, leader elected in n2]
expect: { raft/leader-completeness: violates }
lesson:
  title: 'The tidy leader'
  summary: 'A new leader has an entry that it does not know to be committed.'
  level: core
  time: 3m
  needs: [lessons/short-log-wins]
  hide: [indexes]
  rule: 'A leader never deletes or overwrites an entry in its own log.'
  question: >
    n2 is about to win term 2. In correct Raft, what does it do with its old entry right then?
  choices:
    - 'It leaves it uncommitted'
    - 'It marks it as committed'
    - 'It removes it from its log'
  answer: 1
  hint: 'What can n2 know about the copies on other servers?'
  beats:
    - when: event 4
      say: >
        n1 copies its no-op to n2, and commits it. n2 does not know of the commit yet.
      focus: [n1, n2]
    - when: event 5
      say: >
        The heartbeats of n1 are late, so n2 times out. Its entry still has no ✓.
      focus: [n2]
      pause: true
      ask: true
    - when: event 7
      say: >
        This n2 wins, and deletes the entry that has no ✓. Its own no-op takes index 1.
      focus: [n2]
    - when: event 7
      say: >
        But n1 had committed that entry. The lamp is red, because a leader lacks a committed entry.
      focus: [n1, n2]
    - when: event 7
      restored: true
      say: >
        This time n2 keeps the entry, and adds its no-op after it.
      focus: [n2]
    - when: event 7
      say: >
        Once n2 commits that no-op, it knows that the old entry is committed too.
      focus: [n2]
  source:
    - 'Ongaro, Ousterhout: In Search of an Understandable Consensus Algorithm (extended version), §5.3: Leader Append-Only'
  challenge:
    say: 'Make a new leader delete a committed entry.'
    mutant: leader-truncates-own-log
    goal: raft/leader-completeness
    max_actions: 4
    hint: 'Replace the leader after it has committed, but before its followers know that.'
