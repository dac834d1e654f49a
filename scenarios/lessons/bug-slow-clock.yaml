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
  summary: >-
    A leader saves messages by trusting its clock, with a margin that was chosen for another
    timeout.
  level: deep
  time: 7m
  needs: [lessons/bug-old-heartbeat]
  question: >
    The lease lasts 2,970 ms on the clock of n1, which runs 9 % slow. 3,100 ms have really passed,
    so what will c2 read?
  choices:
    - 'Nothing, as if c1 had never written'
    - 'The value 1'
    - 'c2 gets no answer'
  answer: 1
  hint: 'How much time has passed on the clock of n1?'
  beats:
    - when: event 13
      say: >
        A follower that has heard from its leader votes for no other server until its timeout has
        passed. So these replies give n1 a lease: for a while, it answers clients that read without
        asking anyone.
      focus: [n1]
    - when: event 15
      say: >
        Clocks run at slightly different speeds, so the leader ends its lease early, by a margin.
        The usual timeout is 150 ms, and a margin of 30 ms is a fifth of that.
      focus: [n1]
    - when: event 16
      say: >
        The bug: here the timeout has been raised to 3,000 ms, but the margin is still 30 ms. Now n1
        is cut off, and its clock runs 9 % slow.
      focus: [n1]
    - when: event 21
      say: >
        After 3,000 ms, n2 times out and wins term 2. n1 hears nothing of that.
      focus: [n2]
    - when: event 27
      say: >
        The client c1 has written 1 under the name k1, and n2 has confirmed it. Now c2 asks n1 for
        k1.
      focus: [n1]
      ask: true
    - when: event 28
      say: >
        On the clock of n1, only 2,821 ms have passed. It believes that its lease still holds, and
        answers from its own log, which has no k1.
      focus: [n1]
    - when: event 30
      say: >
        c2 reads nothing, although the write was confirmed before the read began. The clock lost 279
        ms, and the margin allowed for 30.
      focus: [n1]
    - when: event 27
      restored: true
      say: >
        Again c2 asks n1, whose clock says that 2,821 ms have passed. The rule: the margin is a
        fifth of the timeout, so the lease ended after 2,400 ms.
      focus: [n1]
    - when: event 28
      say: >
        Without a lease, n1 must ask a majority first, and cannot reach one, so c2 waits. A clock's
        error grows with the time that it measures, and so must the margin.
      focus: [n1]
  try:
    - say: 'Restore the rule, but let the clock of n1 run 30 % slow. Is the read safe?'
      replace: "mutants: [lease-bound-ignores-timeout]\ninvariants: [history/linearizable]\nschedule:\n  - clock-drift: { nodes: n1, ppm: -90000 }"
      by: "invariants: [history/linearizable]\nschedule:\n  - clock-drift: { nodes: n1, ppm: -300000 }"
      shows: >-
        No: the read is stale again. Every lease assumes a limit on how wrong a clock can be.
  source:
    - 'Ongaro: Consensus: Bridging Theory and Practice (2014), §6.4.1'
