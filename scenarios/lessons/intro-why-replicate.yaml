# yaml-language-server: $schema=../../schema/scenario.schema.json
name: the only server loses its disk, and a confirmed write with it
protocol: quorum-register
options: { write_back: false }
cluster_config: { nodes: 1 }
network_assumptions: { latency_ms: 10, shape: fixed }
disk: { sync_ms: 0 }
beyond_tolerance: true
workload:
  clients: 1
  limit: 2
  operations: { kind: register, reads: 0.5 }
  arrivals: { kind: closed, pause_min: 100ms, pause_max: 100ms }
seed: 56
invariants: [history/read-your-writes]
schedule:
  - c1 invoke
  - run 10ms
  - run 60ms
  - crash n1
  - wipe n1
  - restart n1
  - c1 invoke
  - run 10ms
  - run 40ms
after_schedule: stop
expect: { history/read-your-writes: violates }
lesson:
  title: 'Why keep copies?'
  summary: 'One server confirms a write, and then its disk breaks.'
  level: intro
  time: 6m
  question: >
    The value is on the disk of n1, and n1 confirms it. Can the client count on reading it later?
  choices:
    - 'The value is safe, because it is on a disk'
    - 'A value on one disk is safe only as long as that disk works'
  answer: 2
  hint: 'How many things must break for the value to be gone?'
  beats:
    - when: event 1
      say: >
        This time there is a single server, n1, and a client, c1: a program that uses it. c1 has
        asked n1 to store the value 1 under the name k1, and the answer "ok" is on its way.
      focus: [n1]
    - when: event 1
      say: >
        This is not Raft: there is no leader, term or log, and the dashes and the colour mean
        nothing here. The table has a column for each name, or "key", and the box says that n1 has
        stored a 1.
      part: logs
    - when: event 1
      say: >
        The small "#1" is the version: this is the first value of k1. The lamp "read your writes"
        checks that a client can read what it has written.
      part: lamps
      ask: true
    - when: event 3
      say: >
        The client has its "ok", and then n1 crashes. The data on a disk usually survives a crash.
      focus: [n1]
    - when: event 5
      say: >
        This time the disk is broken. n1 starts again with a new, empty one, so its row is empty.
      focus: [n1]
    - when: event 6
      say: >
        The client asks for the value of k1 ("get").
      focus: [n1]
    - when: event 7
      say: >
        n1 has nothing under that name, so its "ok" carries no value.
      focus: [n1]
    - when: event 8
      say: >
        The client has read nothing, which the red box calls "null". A confirmed write is lost, so
        the lamp turns red.
    - when: event 8
      say: >
        The cure is replication: several servers each keep a copy.
  try:
    - say: 'Use three servers, and break the same disk. What does the client read?'
      replace: 'nodes: 1'
      by: 'nodes: 3'
      shows: >-
        The value 1. n1 has passed the value on before it confirmed it, so n2 and n3 still have it.
  source:
    - 'Schneider: Implementing Fault-Tolerant Services Using the State Machine Approach (1990)'
