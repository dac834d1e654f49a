# yaml-language-server: $schema=../../schema/scenario.schema.json
name: a read finds a write, because any two majorities share a server
protocol: quorum-register
options: { read_quorum: 3, write_quorum: 3, write_back: false }
cluster_config: { nodes: 5 }
network_assumptions: { latency_ms: 10, shape: fixed }
disk: { sync_ms: 0 }
workload:
  clients: 1
  limit: 2
  operations: { kind: register, reads: 0.5 }
  arrivals: { kind: closed, pause_min: 100ms, pause_max: 100ms }
seed: 32
invariants: [history/read-your-writes]
schedule:
  - partition n1 n4 n5 | n2 n3
  - c1 invoke
  - run 30ms
  - run 20ms
  - run 10ms
  - heal all
  - partition n2 n3 n4 | n1 n5
  - c1 invoke
  - run 20ms
  - run 10ms
  - run 10ms
after_schedule: stop
shows: [read-newer]
expect: holds
lesson:
  title: 'What is a majority for?'
  summary: 'A write reaches three of five servers, and a read asks another three.'
  level: intro
  time: 6m
  needs: [lessons/intro-why-replicate]
  question: >
    n2 collects the answers of three servers, itself included. Could any group of three miss the
    write?
  choices:
    - 'No: one of any three has it'
    - 'Yes, if it asks the wrong three'
  answer: 1
  hint: 'Count the servers that lack the value.'
  beats:
    - when: event 1
      say: >
        The client c1 writes 1 under the name k1, and five servers should keep copies. But networks
        fail too: no message crosses a link with ✕, so this partition cuts off n2 and n3.
      focus: [n2, n3]
    - when: event 6
      say: >
        So a write needs only a majority of the servers: more than half, here three. n1 stores the
        value, and sends it on ("Propagate").
      focus: [n1]
    - when: event 10
      say: >
        n1, n4 and n5 have stored the value. They are a majority, so n1 answers "ok".
      focus: [n1, n4, n5]
    - when: event 13
      say: >
        The partition changes: now n1 and n5 are cut off. The client is about to read k1 at n2,
        which has no copy.
      focus: [n2]
      ask: true
    - when: event 17
      say: >
        A read needs a majority too, so n2 has asked the others ("Query"). n3 replies that it has no
        value, and n4 that it has 1.
      focus: [n2, n3, n4]
    - when: event 19
      say: >
        n2 sends the client the newest value that it was told: "ok 1".
      focus: [n4]
    - when: event 19
      say: >
        That always works, because any two majorities share a server, here n4. A group that is large
        enough to act is called a quorum.
      focus: [n4]
  try:
    - say: 'Let two servers be enough for a write or a read. What does the client read?'
      replace: 'read_quorum: 3, write_quorum: 3'
      by: 'read_quorum: 2, write_quorum: 2'
      shows: >-
        Nothing, although its write was confirmed: n2 and n3 answer first, and neither has it.
  source:
    - 'Thomas: A Majority Consensus Approach to Concurrency Control (1979)'
