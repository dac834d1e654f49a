# yaml-language-server: $schema=../../schema/scenario.schema.json
name: a client reads a new value, reads again and gets the old one
description: >
  Two clients read and write at random replicas (R = W = 1). One client reads a value from a replica
  that already has it, then reads the previous value from another replica. Nothing is lost and the
  replicas eventually agree, but a user who refreshes a page would see a new comment vanish. The fix
  is in session-guarantees-cured.
protocol: quorum-register
options: { read_quorum: 1, write_quorum: 1, write_back: false }
cluster_config: { nodes: 3, failure_tolerance: 1 }
network_assumptions: { latency_ms: 20, shape: heavy-tail }
workload:
  clients: 2
  operations: { kind: register, reads: 0.8 }
  arrivals: { kind: closed, pause_min: 0s, pause_max: 5ms }
  limit: 18
duration: 3s
seed: 10
invariants: [history/monotonic-reads]
expect: { history/monotonic-reads: violates }
lesson:
  title: 'Two reads in a row'
  summary: 'A client reads the same value twice, at two replicas.'
  level: intro
  time: 3m
  needs: [quorum-register/read-your-writes]
  question: >
    No client writes again. What can the later reads of c1 return?
  choices:
    - 'The value 2 every time'
    - 'An empty answer at times'
    - 'An error now and then'
  answer: 2
  hint: 'Which replicas has the write reached?'
  beats:
    - when: event 4
      say: >
        The client c2 writes 2 under the key k1. Again one replica is a quorum.
      focus: [n1]
    - when: event 6
      say: >
        n2 has received the value. The copy for n3 is slow.
      focus: [n2, n3]
    - when: event 19
      say: >
        c1 reads at n1, and gets the value 2.
      focus: [n1]
      ask: true
    - when: event 36
      say: >
        Later, c1 reads at n3, which still lacks the write.
      focus: [n3]
      pause: true
    - when: event 37
      say: >
        To c1, a value has disappeared without being deleted.
      focus: [n3]
  try:
    - say: 'Let every read and write ask two of the three replicas. Can a read still go back?'
      replace: 'read_quorum: 1, write_quorum: 1, write_back: false'
      by: 'read_quorum: 2, write_quorum: 2, write_back: true'
      shows: >-
        No: such quorums overlap, and each read now also writes its value back. Overlap alone would
        not be enough.
  source:
    - 'Terry and others: Session Guarantees for Weakly Consistent Replicated Data (1994)'
