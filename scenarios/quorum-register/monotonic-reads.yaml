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
  time: 4m
  needs: [quorum-register/read-your-writes]
  question: >
    A value is kept by three replicas. A client reads it at one of them, and later at another. Can
    the second read be older than the first?
  choices:
    - 'No: time goes forward'
    - 'Yes: another replica may be behind'
  answer: 2
  beats:
    - when: event 4
      say: >
        The client c2 has written a value under the name k1, and n1 has stored it. n2 will receive
        it soon, and n3 much later.
      focus: [n1, n3]
    - when: event 19
      say: >
        c1 reads through n1 and sees the value.
      focus: [n1]
      ask: true
    - when: event 36
      say: >
        Much later, c1 reads again. This time n3 answers, which still does not have the write.
      focus: [n3]
      pause: true
    - when: event 37
      say: >
        From c1's point of view, a value has disappeared without being deleted.
      focus: [n3]
  try:
    - say: 'Let every read and write ask two of the three replicas. Can a read still go back?'
      replace: 'read_quorum: 1, write_quorum: 1, write_back: false'
      by: 'read_quorum: 2, write_quorum: 2, write_back: true'
      shows: >-
        No: any two such quorums overlap. The cost is that each operation waits for a second
        replica.
  source:
    - 'Terry and others: Session Guarantees for Weakly Consistent Replicated Data (1994)'
