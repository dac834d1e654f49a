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
    - 'Any three servers include one that has the value'
    - 'The wrong three servers can miss it'
  answer: 1
  hint: 'Count the servers that lack the value.'
  beats:
    - when: event 1
      say: >
        Now five servers keep copies, still without Raft or a leader, and the network has cut off n2
        and n3. The client c1 asks n1 to store 1 under the name k1.
      focus: [n1]
    - when: event 1
      say: >
        No message crosses a link with ✕. Such a split of the network into groups is called a
        partition.
      focus: [n2, n3]
    - when: event 6
      say: >
        n1 stores the value, and sends it to the other four ("Propagate"). The two red messages with
        ✕ are lost.
      focus: [n1]
    - when: event 8
      say: >
        n1 cannot wait for all five, or any partition would stop it. It waits for a majority: more
        than half, here three, for a reason that the read will show.
      focus: [n1, n4, n5]
    - when: event 10
      say: >
        n4 and n5 have replied that they have stored the value. With n1 they are a majority, so n1
        answers "ok".
      focus: [n1, n4, n5]
    - when: event 13
      say: >
        The partition changes: now n1 and n5 are cut off. The client is about to read k1 at n2,
        which has no copy.
      focus: [n2]
      ask: true
    - when: event 15
      say: >
        A read needs a majority too, so n2 asks the others what they have ("Query").
      focus: [n2]
    - when: event 17
      say: >
        A reply is hollow, and has the name of its question. n3 replies that it has no value, and n4
        that it has 1.
      focus: [n3, n4]
    - when: event 20
      say: >
        Each reply also has the version of its value, here "#1". n2 has taken the value with the
        highest version, and the client has read 1.
      focus: [n2]
    - when: event 20
      say: >
        Any two majorities share a server, here n4, so this works while no disk is lost. The number
        of servers that a write or a read waits for is called its quorum.
      focus: [n4]
  try:
    - say: 'Let two servers be enough for a write or a read. What does the client read?'
      replace: 'read_quorum: 3, write_quorum: 3'
      by: 'read_quorum: 2, write_quorum: 2'
      shows: >-
        Nothing, although its write was confirmed: n2 and n3 answer first, and neither has it.
  source:
    - 'Thomas: A Majority Consensus Approach to Concurrency Control (1979)'
