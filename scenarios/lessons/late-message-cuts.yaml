# yaml-language-server: $schema=../../schema/scenario.schema.json
name: an outdated message makes a follower delete an entry that it has acknowledged
protocol: raft
cluster_config: { nodes: 3 }
disk: { sync_ms: 0 }
seed: museum 1/3
mutants: [truncate-on-stale-ae]
invariants: [raft/state-machine-safety]
schedule:
  - fire n3 election
  - deliver n2<-n3 RequestVote
  - deliver n3<-n2 RequestVoteReply
  - deliver n2<-n3 AppendEntries
  - fire n3 heartbeat
  - deliver n2<-n3 AppendEntries
  - deliver n3<-n2 AppendEntriesReply
  - fire n2 election
  - deliver n1<-n2 RequestVote
  - deliver n2<-n1 RequestVoteReply
  - deliver n1<-n2 AppendEntries
  - deliver n2<-n1 AppendEntriesReply
after_schedule: stop
shows: [truncate]
expect: { raft/state-machine-safety: violates }
lesson:
  title: 'Truncated by an outdated message'
  summary: 'An old message reaches a follower whose log has grown since.'
  level: core
  time: 5m
  needs: [lessons/leader-tidies-up]
  question: >
    A follower receives an entry and acknowledges it. Then an outdated message from the leader
    arrives, with no entries after position 0. The follower truncates its log to match that message.
    Why is that wrong?
  choices:
    - 'The message is only outdated: it does not contradict the entry'
    - 'The message is from an old term'
  answer: 1
  hint: 'A prefix of the log does not conflict with a longer log.'
  beats:
    - when: leader elected
      say: >
        n3 leads term 1, and sends its first entry to the others. In this lesson, a follower cuts
        its log to match every message from the leader.
      focus: [n3]
    - when: event 3
      say: >
        n2 has the first entry and acknowledges it.
      focus: [n2]
      ask: true
    - when: event 5
      say: >
        n3 has no acknowledgement yet, so its heartbeat describes an older state: nothing after
        position 0. n2 truncates its log to match, and the entry is gone.
      focus: [n2]
      pause: true
    - when: decided 1
      say: >
        n2's acknowledgement was true when it was sent, and n3 commits.
      focus: [n3]
    - when: event 9
      say: >
        The heartbeats of n3 are late, so n2 times out. n1 and n2, which both lack the entry, elect
        n2.
      focus: [n1, n2]
    - when: event 11
      say: >
        n2 commits another entry at index 1, and the entry that n3 committed is lost. The paper's
        rule is to delete an entry only if it conflicts with a new one.
      focus: [n2, n3]
  try:
    - say: 'Let n2 delete only conflicting entries. What is lost?'
      replace: 'mutants: [truncate-on-stale-ae]'
      by: 'mutants: []'
      shows: 'Nothing: n2 keeps the entry, and leads with it.'
  source:
    - 'Ongaro, Ousterhout: In Search of an Understandable Consensus Algorithm (extended version), Figure 2: AppendEntries, step 3'
