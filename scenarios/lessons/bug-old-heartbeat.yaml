# yaml-language-server: $schema=../../schema/scenario.schema.json
name: a replaced leader counts the reply to an old heartbeat, and a read is stale
protocol: raft
# The timers are long, so that only those fire that the schedule names.
options: { reads: read-index, election_timeout_ms: [1000, 2000], heartbeat_ms: 500 }
cluster_config: { nodes: 3 }
network_assumptions: { latency_ms: 10, shape: fixed }
disk: { sync_ms: 0 }
workload:
  clients: 2
  limit: 1
  operations: { kind: register, reads: 0.5 }
  arrivals: { kind: closed, pause_min: 300ms, pause_max: 300ms }
# The seed only makes c1 write at n2, and c2 read at n1.
seed: 32
mutants: [read-counts-old-heartbeat]
invariants: [history/linearizable]
schedule:
  - expire n1 election
  - fire n1 election
  - run 40ms
  - request n1 get k1
  - hold n3<-n1 AppendEntries
  - run 20ms
  - crash n1
  - restart n1
  - expire n1 election
  - fire n1 election
  - run 40ms
  - deliver n3<-n1 AppendEntries term=1
  - hold n1<-n3 AppendEntriesReply
  - partition n1 | n2 n3
  - expire n2 election
  - fire n2 election
  - run 40ms
  - c1 invoke
  - deliver n2<-c1 put
  - deliver n3<-n2 AppendEntries
  - deliver n2<-n3 AppendEntriesReply
  - deliver c1<-n2 ok
  - c2 invoke
  - deliver n1<-c2 get
  - deliver n1<-n3 AppendEntriesReply
  - run 10ms
after_schedule: stop
expect: { history/linearizable: violates }
lesson:
  title: 'The reply to an old heartbeat'
  summary: 'A leader checks that it still leads, and a very late reply arrives.'
  level: deep
  time: 5m
  needs: [lessons/split-brain]
  hide: [indexes]
  rule: 'Only a heartbeat that the follower has accepted confirms a read.'
  question: >
    The late reply from n3 reaches n1. In correct Raft, what does n1 do about the read?
  choices:
    - 'It returns the value 1'
    - 'It returns an empty value'
    - 'It lets c2 keep waiting'
  answer: 3
  hint: 'Does this reply show that n3 still follows n1?'
  beats:
    - when: event 11
      say: >
        A leader may have been replaced. So before a client may read, a majority must confirm its
        heartbeats.
      focus: [n1]
    - when: event 13
      say: >
        Rounds of heartbeats have numbers. n2 confirms round 1, while the heartbeat for n3 is
        delayed.
      focus: [n1, n2]
    - when: event 25
      say: >
        n1 crashes, restarts, and wins term 2. It will count its rounds from 1 again.
      focus: [n1]
    - when: event 26
      say: >
        n3 refuses the old heartbeat (✗). Its reply says "term 2, round 1", and is delayed too.
      focus: [n3]
    - when: event 33
      say: >
        n1 is cut off. n2 times out and wins term 3, but n1 still believes that it leads.
      focus: [n1, n2]
    - when: event 38
      say: >
        The client c1 writes 1 under the key k1. n2 commits and confirms that.
      focus: [n2, n3]
    - when: event 40
      say: >
        Then c2 asks n1 for k1. n1 starts round 1 of term 2, but its heartbeats are lost.
      focus: [n1]
      ask: true
    - when: event 41
      say: >
        This n1 counts the refusal, because term and round fit. It answers from its own data.
      focus: [n1]
    - when: event 42
      say: >
        c2 reads nothing, although the write was confirmed before. This is a stale read.
      focus: [n1]
    - when: event 40
      restored: true
      say: >
        Again n1 waits for round 1 of term 2, and the old reply is about to arrive.
      focus: [n1]
    - when: event 41
      say: >
        n1 ignores the refusal, so c2 waits instead of reading an old value.
      focus: [n1]
  try:
    - say: 'Keep the bug, but lose the late reply. What does c2 read?'
      replace: 'deliver n1<-n3 AppendEntriesReply'
      by: 'drop n1<-n3 AppendEntriesReply'
      shows: 'c2 gets no answer. The bug needs two late messages, so ordinary tests miss it.'
  source:
    - 'Ongaro: Consensus: Bridging Theory and Practice (2014), §6.4'
