# yaml-language-server: $schema=../../schema/scenario.schema.json
name: a follower commits beyond the entries that are known to match the leader's
protocol: raft
cluster_config: { nodes: 3 }
disk: { sync_ms: 0 }
seed: museum 1/3
mutants: [commit-beyond-last-new]
invariants: [raft/state-machine-safety]
schedule:
  - fire n1 election
  - deliver n3<-n1 RequestVote
  - deliver n1<-n3 RequestVoteReply
  - fire n3 election
  - deliver n2<-n3 RequestVote
  - deliver n3<-n2 RequestVoteReply
  - deliver n2<-n3 AppendEntries
  - deliver n3<-n2 AppendEntriesReply
  - fire n3 heartbeat
  - deliver n1<-n3 AppendEntries term=2 prev=0/0 +0 commit=1
after_schedule: stop
shows: [leader elected in n3, decided 1 in n1]
expect: { raft/state-machine-safety: violates }
lesson:
  title: 'How far may a follower commit?'
  summary: 'A follower hears how far the leader has committed, and has other entries there.'
  level: deep
  time: 4m
  needs: [lessons/figure-8]
  hide: [indexes]
  rule: 'A follower commits only entries that are known to match those of the leader.'
  question: >
    The heartbeat reaches n1. In correct Raft, what happens to the entry of n1?
  choices:
    - 'It is committed'
    - 'It is replaced'
    - 'It is unchanged'
  answer: 3
  hint: 'Does the heartbeat say which entry the leader has at index 1?'
  beats:
    - when: event 2
      say: >
        n1 wins term 1, and adds its no-op. No other server receives it.
      focus: [n1]
    - when: event 5
      say: >
        n3 hears nothing, times out, and wins term 2. It has another entry at index 1.
      focus: [n3]
    - when: event 7
      say: >
        n2 stores the entry of term 2, so n3 commits it.
      focus: [n2, n3]
    - when: event 7
      say: >
        Each AE says how far the leader has committed. That is how followers get their ✓.
      focus: [n2, n3]
    - when: event 8
      say: >
        n3 assumes that the log of n1 is empty. So its heartbeat names index 0, which always
        matches.
      focus: [n1, n3]
    - when: event 8
      say: >
        The heartbeat carries no entry, and says "committed up to index 1".
      focus: [n1, n3]
      ask: true
    - when: event 9
      say: >
        This n1 steps down, and commits its own entry at index 1. That is the wrong entry.
      focus: [n1, n3]
    - when: event 8
      restored: true
      say: >
        Back to the heartbeat. It proves that the logs match up to index 0, but not at index 1.
      focus: [n1]
    - when: event 9
      say: >
        n1 steps down, but commits nothing. A later message from n3 will replace its entry.
      focus: [n1]
  source:
    - 'Ongaro, Ousterhout: In Search of an Understandable Consensus Algorithm (extended version), Figure 2: AppendEntries, step 5 (index of last new entry)'
  challenge:
    say: 'Make a former leader commit an entry that only it has.'
    mutant: commit-beyond-last-new
    goal: raft/state-machine-safety
    max_actions: 5
    hint: 'Cut a leader off as soon as it is elected. Heal once the others have committed.'
