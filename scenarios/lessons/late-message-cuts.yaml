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
  summary: 'A follower gets a heartbeat that describes a shorter log than it has.'
  level: core
  time: 4m
  needs: [lessons/leader-tidies-up]
  hide: [indexes]
  rule: 'A follower cuts its log only where the leader sends an entry of another term.'
  question: >
    The heartbeat arrives. In correct Raft, what does n2 do?
  choices:
    - 'It accepts, and keeps its log'
    - 'It obeys, and drops the entry'
    - 'It refuses, and asks again'
  answer: 1
  hint: 'Does anything in the heartbeat contradict the log of n2?'
  beats:
    - when: event 2
      say: >
        n3 wins term 1, and sends its no-op to the others.
      focus: [n3]
    - when: event 3
      say: >
        n2 stores the entry, and acknowledges it. That reply is slow.
      focus: [n2]
    - when: event 4
      say: >
        So the next heartbeat of n3 assumes that the log of n2 is empty. It carries no entry.
      focus: [n2, n3]
      ask: true
    - when: event 5
      say: >
        This n2 cuts its log to match the heartbeat. The entry is gone.
      focus: [n2]
      pause: true
    - when: event 6
      say: >
        The slow acknowledgement arrives. n3 counts two copies and commits, but only one is left.
      focus: [n3]
    - when: event 9
      say: >
        n2 times out, and wins with the vote of n1. Neither has the entry.
      focus: [n1, n2]
    - when: event 11
      say: >
        n2 commits another entry at index 1. What n3 committed is lost.
      focus: [n2, n3]
    - when: event 5
      restored: true
      say: >
        Back to the heartbeat. It brings no entry to replace that of n2, so n2 keeps it.
      focus: [n2]
    - when: event 9
      say: >
        n2 wins term 2 again, but with the committed entry in its log.
      focus: [n2, n3]
  try:
    - say: >-
        Keep the bug, but let the acknowledgement arrive before the heartbeat leaves. What is lost?
      replace: "  - fire n3 heartbeat\n  - deliver n2<-n3 AppendEntries\n  - deliver n3<-n2 AppendEntriesReply"
      by: "  - deliver n3<-n2 AppendEntriesReply\n  - fire n3 heartbeat\n  - deliver n2<-n3 AppendEntries"
      shows: 'Nothing: this heartbeat describes the whole log of n2.'
  source:
    - 'Ongaro, Ousterhout: In Search of an Understandable Consensus Algorithm (extended version), Figure 2: AppendEntries, step 3'
