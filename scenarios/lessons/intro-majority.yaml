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
skip: [history/linearizable]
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
  time: 4m
  needs: [lessons/intro-why-replicate]
  question: >
    A read waits for any three servers. How many groups of three would miss the value?
  choices:
    - 'None of them'
    - 'One of them'
    - 'Half of them'
  answer: 1
  hint: 'Count the servers that lack the value.'
  beats:
    - when: event 1
      say: >
        Now five servers keep copies, during a partition. The client c1 writes 1 under the key k1.
      focus: [n1]
    - when: event 1
      say: >
        A partition splits the network: no message crosses a link with ✕.
      focus: [n2, n3]
    - when: event 6
      say: >
        n1 stores the value, and sends it on ("Propagate"). The two red messages are lost.
      focus: [n1]
    - when: event 8
      say: >
        n1 cannot wait for all five servers, or any partition would stop it.
      focus: [n1, n4, n5]
    - when: event 10
      say: >
        So it waits for a majority: more than half. With three copies, it answers "ok".
      focus: [n1, n4, n5]
    - when: event 13
      say: >
        The partition changes: now n1 and n5 are cut off. The client will read at n2.
      focus: [n2]
      ask: true
    - when: event 15
      say: >
        n2 has no copy, and asks the others what they have ("Query").
      focus: [n2]
    - when: event 17
      say: >
        Replies are drawn hollow. n3 has no value, but n4 has the value 1.
      focus: [n3, n4]
    - when: event 20
      say: >
        n2 takes the newest value, by its version ("#1"). The client reads 1.
      focus: [n2]
    - when: event 20
      say: >
        Any two majorities share a server, here n4. That server remembers the write.
      focus: [n4]
    - when: event 20
      say: >
        The number of servers that a write or a read waits for is called a quorum.
  try:
    - say: 'Let two servers be enough for a write or a read. What does the client read?'
      replace: 'read_quorum: 3, write_quorum: 3'
      by: 'read_quorum: 2, write_quorum: 2'
      shows: >-
        Nothing, although its write was confirmed: n2 and n3 answer first, and neither has it.
  source:
    - 'Thomas: A Majority Consensus Approach to Concurrency Control (1979)'
