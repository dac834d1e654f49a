# yaml-language-server: $schema=../../schema/scenario.schema.json
name: a delayed snapshot rolls a server back to an older state
protocol: raft
options: { snapshot_threshold: 1 }
cluster_config: { nodes: 3 }
disk: { sync_ms: 0 }
seed: museum 5/7
mutants: [stale-snapshot-rewinds]
invariants: [raft/monotonic-commit-index]
schedule:
  - fire n1 election
  - deliver n2<-n1 RequestVote
  - deliver n1<-n2 RequestVoteReply
  - deliver n2<-n1 AppendEntries
  - request n1 put key=x value=1
  - deliver n1<-n2 AppendEntriesReply
  - deliver n2<-n1 AppendEntries
  - deliver n3<-n1 AppendEntries term=1 prev=1/1 +1 commit=0
  - deliver n1<-n3 AppendEntriesReply
  - deliver n1<-n2 AppendEntriesReply
  - deliver n3<-n1 AppendEntries
  - deliver n1<-n3 AppendEntriesReply
  - deliver n3<-n1 InstallSnapshot term=1 last=2/1 offset=0 done
  - deliver n3<-n1 InstallSnapshot
after_schedule: stop
shows: [install-snapshot, install-snapshot]
expect: { raft/monotonic-commit-index: violates }
lesson:
  title: 'A snapshot from the past'
  summary: 'Two snapshots reach a follower in the wrong order.'
  level: deep
  time: 5m
  needs: [lessons/learner-counted]
  question: >
    A follower is far behind, so the leader sends it a snapshot, and later a newer one. The newer
    one arrives first. Then the older one is installed. What happens to the follower?
  choices:
    - 'It goes back in time'
    - 'Nothing: both are committed states'
  answer: 1
  beats:
    - when: leader elected
      say: >
        To keep its log short, a server replaces applied entries by a snapshot: a copy of its data.
        Here the leader n1 does that after every entry.
      focus: [n1]
    - when: event 9
      say: >
        n3 reports that it is missing an entry. The leader has already compacted it into a snapshot.
      focus: [n3]
    - when: event 13
      say: >
        The first snapshot is delayed. Meanwhile n1 commits x=1 and sends a newer one, which n3
        installs.
      focus: [n3]
      pause: true
      ask: true
    - when: event 14
      say: >
        n3 installs the older snapshot too, and its commit index falls from 2 to 1. A server must
        ignore a snapshot that is not newer than its own state.
      focus: [n3]
  try:
    - say: 'Let n3 ignore a snapshot that is older than its state. What is its commit index?'
      replace: 'mutants: [stale-snapshot-rewinds]'
      by: 'mutants: []'
      shows: 'At position 2, as before.'
  source:
    - 'Ongaro, Ousterhout: In Search of an Understandable Consensus Algorithm (extended version), §7'
