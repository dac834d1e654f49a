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
  time: 8m
  needs: [lessons/split-brain]
  question: >
    The late reply is about to arrive, and it says "term 2, round 1". This leader checks only those
    two numbers, so what will c2 read?
  choices:
    - 'Nothing, as if c1 had never written'
    - 'The value 1'
    - 'c2 gets no answer'
  answer: 1
  hint: 'Which round of which term is n1 waiting for?'
  beats:
    - when: event 11
      say: >
        A leader may have been replaced without knowing it. So before it answers a client that
        reads, it sends heartbeats (AE with no entry), and waits for a majority to reply.
      focus: [n1]
    - when: event 13
      say: >
        Each round of heartbeats has a number, which the replies repeat. n2 has confirmed round 1,
        so n1 answers the read, while the heartbeat for n3 is delayed.
      focus: [n1, n2]
    - when: event 25
      say: >
        n1 crashes, restarts, and wins term 2. It kept the number of its round only in memory, so it
        will count from 1 again.
      focus: [n1]
    - when: event 26
      say: >
        The heartbeat of term 1 finally reaches n3, which refuses it (✗). The reply has the current
        term of n3 and the number of the old round: term 2, round 1.
      focus: [n3]
    - when: event 33
      say: >
        That reply is delayed too, and n1 is cut off. n2 times out and wins term 3, but n1 still
        believes that it leads.
      focus: [n2]
    - when: event 38
      say: >
        The client c1 writes 1 under the name k1. n2 commits the write, and confirms it.
      focus: [n2, n3]
    - when: event 40
      say: >
        Then c2 asks n1 for k1. n1 starts a round of heartbeats, its first in term 2, and they are
        lost.
      focus: [n1]
      ask: true
    - when: event 41
      say: >
        The bug: n1 counts the refusal, because both numbers fit. It believes that n3 has just
        confirmed it, and answers from its own log, which has no k1.
      focus: [n1]
    - when: event 42
      say: >
        c2 reads nothing, although the write was confirmed before the read began. This is a stale
        read.
      focus: [n1]
    - when: event 40
      restored: true
      say: >
        Again n1 waits for round 1 of term 2, and the old reply is about to arrive. The rule: only a
        heartbeat that was accepted confirms a round.
      focus: [n1]
    - when: event 41
      say: >
        n1 ignores the refusal, and c2 waits instead of reading an old value. A reply proves
        something only if you can tell which request it answers.
      focus: [n1]
  try:
    - say: 'Keep the bug, but lose the late reply. What does c2 read?'
      replace: 'deliver n1<-n3 AppendEntriesReply'
      by: 'drop n1<-n3 AppendEntriesReply'
      shows: >-
        c2 gets no answer, and nothing goes wrong. The bug needs two late messages and a second term
        of the same leader, so ordinary tests miss it.
  source:
    - 'Ongaro: Consensus: Bridging Theory and Practice (2014), §6.4'
