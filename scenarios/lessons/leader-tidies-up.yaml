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
  summary: 'A new leader deletes the entries that it does not know to be committed.'
  level: core
  time: 4m
  needs: [lessons/short-log-wins]
  question: >
    n2 has an entry, but does not know yet that it is committed. It becomes the leader and deletes
    all entries that it does not know to be committed. Is that safe?
  choices:
    - 'Yes: uncommitted entries may be lost'
    - 'No: it may be committed without n2 knowing'
  answer: 2
  beats:
    - when: decided 1
      say: >
        n1 knows that two of three servers have the entry, and commits it. n2 does not know that
        yet.
      focus: [n1, n2]
    - when: event 5
      say: >
        The heartbeats of n1 are late, so n2 times out. It becomes a candidate for term 2, with the
        entry in its log.
      focus: [n2]
      pause: true
      ask: true
    - when: event 7
      say: >
        n2 is elected and deletes the entry. A leader must never delete from its own log, because it
        cannot know what earlier leaders have committed.
      focus: [n2]
  try:
    - say: 'Stop the leader from deleting entries. What happens to this one?'
      replace: 'mutants: [leader-truncates-own-log]'
      by: 'mutants: []'
      shows: 'n2 leads with the entry in its log, and will replicate it to the others.'
  source:
    - 'Ongaro, Ousterhout: In Search of an Understandable Consensus Algorithm (extended version), §5.3: Leader Append-Only'
