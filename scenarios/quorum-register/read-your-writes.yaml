# yaml-language-server: $schema=../../schema/scenario.schema.json
name: a client reads from another replica and does not see its own write
description: >
  Reads and writes need only one replica (R = W = 1), and the client uses a different node each
  time, as it would behind a load balancer. One node confirms a write while the copies for the
  others are still in flight. The client then reads the previous value from the next node. This
  needs no concurrency; one client is enough. The fix is in session-guarantees-cured.
protocol: quorum-register
options: { read_quorum: 1, write_quorum: 1, write_back: false }
cluster_config: { nodes: 3, failure_tolerance: 1 }
network_assumptions: { latency_ms: 20, shape: heavy-tail }
workload:
  clients: 1
  operations: { kind: register, reads: 0.5 }
  arrivals: { kind: closed, pause_min: 0s, pause_max: 5ms }
duration: 5s
seed: 3
invariants: [history/read-your-writes]
expect: { history/read-your-writes: violates }
lesson:
  title: 'A write, then a read'
  summary: 'A client writes at one replica, and reads at another.'
  level: intro
  time: 3m
  question: >
    c1 now reads k1 at n2, before the copy arrives. What does n2 do?
  choices:
    - 'It waits for the copy'
    - 'It asks n1 for its value'
    - 'It answers "no value"'
  answer: 3
  hint: 'Can n2 know that a copy is on its way?'
  beats:
    - when: event 0
      say: >
        Three replicas have no leader. The client c1 asks n1 to store 1 under the key k1.
      focus: [n1]
    - when: event 3
      say: >
        Here one replica is a quorum. So n1 confirms at once, while the copies are in flight.
      focus: [n1]
      ask: true
    - when: event 5
      say: >
        One replica is a quorum for a read too. n2 answers from its own data.
      focus: [n2]
      pause: true
    - when: event 8
      say: >
        The write is stored, but c1 cannot see it. Quorums of one need not overlap.
      focus: [n1, n2]
  try:
    - say: 'Let every read and write ask two of the three replicas. Does c1 find its writes?'
      replace: 'read_quorum: 1, write_quorum: 1'
      by: 'read_quorum: 2, write_quorum: 2'
      shows: 'Always: one of the two that it asks has stored what it wrote.'
  source:
    - 'Terry and others: Session Guarantees for Weakly Consistent Replicated Data (1994)'
