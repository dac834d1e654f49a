# yaml-language-server: $schema=../../schema/scenario.schema.json
name: the margin of a lease does not grow with the timeout, and a read is stale
protocol: raft
options: { reads: lease, election_timeout_ms: [3000, 3000], heartbeat_ms: 1000 }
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
mutants: [lease-bound-ignores-timeout]
invariants: [history/linearizable]
schedule:
  - clock-drift: { nodes: n1, ppm: -90000 }
  - fire n1 election
  - deliver n2<-n1 RequestVote
  - deliver n3<-n1 RequestVote
  - deliver n1<-n2 RequestVoteReply
  - deliver n1<-n3 RequestVoteReply
  - deliver n2<-n1 AppendEntries
  - deliver n3<-n1 AppendEntries
  - deliver n1<-n2 AppendEntriesReply
  - deliver n1<-n3 AppendEntriesReply
  - expire n1 heartbeat
  - fire n1 heartbeat
  - deliver n2<-n1 AppendEntries
  - deliver n3<-n1 AppendEntries
  - deliver n1<-n2 AppendEntriesReply
  - deliver n1<-n3 AppendEntriesReply
  - partition n1 | n2 n3
  - fire n2 election
  - deliver n3<-n2 RequestVote
  - deliver n2<-n3 RequestVoteReply
  - deliver n3<-n2 AppendEntries
  - deliver n2<-n3 AppendEntriesReply
  - c1 invoke
  - deliver n2<-c1 put
  - deliver n3<-n2 AppendEntries
  - deliver n2<-n3 AppendEntriesReply
  - deliver c1<-n2 ok
  - c2 invoke
  - deliver n1<-c2 get
  - run 10ms
after_schedule: stop
expect: { history/linearizable: violates }
lesson:
  title: 'A lease on a slow clock'
  summary: 'A leader saves messages by trusting its clock, which runs slow.'
  level: deep
  time: 5m
  needs: [lessons/bug-old-heartbeat]
  hide: [indexes]
  rule: 'The margin of a lease is a fixed share of the timeout, such as a fifth.'
  question: >
    In correct Raft, this lease allows for a clock that is 20 % slow. What does n1 do?
  choices:
    - 'It answers c2 by itself'
    - 'It asks a majority first'
    - 'It sends c2 on to n2'
  answer: 2
  hint: 'By the clock of n1, when must the lease end?'
  beats:
    - when: event 13
      say: >
        For one timeout after a heartbeat, followers elect no rival. This lease lets n1 answer
        clients alone.
      focus: [n1]
    - when: event 15
      say: >
        Clocks drift, so a lease ends early, by a margin. Here the timeout is 3,000 ms.
      focus: [n1]
    - when: event 16
      say: >
        n1 is cut off, and its clock runs 9 % slow.
      focus: [n1]
    - when: event 21
      say: >
        After 3,000 ms, n2 times out and wins term 2. n1 hears nothing of that.
      focus: [n2]
    - when: event 27
      say: >
        n2 has confirmed a write of k1. Now c2 asks n1, on whose clock 2,821 ms have passed.
      focus: [n1, n2]
      ask: true
    - when: event 28
      say: >
        This n1 has a margin of 30 ms, meant for a short timeout. So it trusts its lease.
      focus: [n1]
    - when: event 30
      say: >
        c2 reads nothing, although the write was confirmed. The clock has lost 279 ms.
      focus: [n1]
    - when: event 27
      restored: true
      say: >
        Back to the read. With a margin of 600 ms, the lease has ended after 2,400 ms.
      focus: [n1]
    - when: event 28
      say: >
        n1 must ask a majority first, and cannot reach one. So c2 waits.
      focus: [n1]
  try:
    - say: 'Restore the rule, but let the clock of n1 run 30 % slow. Is the read safe?'
      replace: "mutants: [lease-bound-ignores-timeout]\ninvariants: [history/linearizable]\nschedule:\n  - clock-drift: { nodes: n1, ppm: -90000 }"
      by: "invariants: [history/linearizable]\nschedule:\n  - clock-drift: { nodes: n1, ppm: -300000 }"
      shows: >-
        No: the read is stale again. Every lease assumes a limit on how wrong a clock can be.
  source:
    - 'Ongaro: Consensus: Bridging Theory and Practice (2014), §6.4.1'
