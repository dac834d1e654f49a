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
    - 'Yes: it is on a disk'
    - 'Only as long as this one machine works'
  answer: 2
  hint: 'How many things must break for the value to be gone?'
  beats:
    - when: event 1
      say: >
        This time there is a single server, n1. The client c1, a program that uses it, has asked it
        to store the value 1 under the name k1.
      focus: [n1]
    - when: event 1
      say: >
        A single server needs no leader and no log. So the table just shows the value that n1 has
        under each name.
      focus: [n1]
    - when: event 1
      say: >
        n1 has written the value to its disk, and answers "ok".
      focus: [n1]
      ask: true
    - when: event 3
      say: >
        The client has its "ok", and then n1 crashes: it stops without warning. The data on a disk
        usually survives a crash.
      focus: [n1]
    - when: event 5
      say: >
        This time the disk is broken. n1 starts again with a new, empty one.
      focus: [n1]
    - when: event 7
      say: >
        The client asks for k1. n1 has nothing under that name, so its answer carries no value.
      focus: [n1]
    - when: event 8
      say: >
        The client reads "null": a confirmed write is lost. The lamp at the top checks for that, and
        turns red.
    - when: event 8
      say: >
        The cure is replication: several servers, called replicas, each keep a copy.
  try:
    - say: 'Use three servers, and break the same disk. What does the client read?'
      replace: 'nodes: 1'
      by: 'nodes: 3'
      shows: >-
        The value 1. n1 has passed the value on before it confirmed it, so n2 and n3 still have it.
  source:
    - 'Schneider: Implementing Fault-Tolerant Services Using the State Machine Approach (1990)'
