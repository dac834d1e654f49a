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
  time: 3m
  hide: [lamps]
  question: >
    The client now reads k1 from the restarted server. What does it get?
  choices:
    - 'The value 1'
    - 'An empty answer'
    - 'An error'
  answer: 2
  hint: 'Can n1 tell that it once had a value?'
  beats:
    - when: event 0
      say: >
        The client c1 asks the server n1 to store the value 1 under the key k1.
      focus: [n1]
    - when: event 1
      say: >
        n1 writes the value to its disk. The table shows what n1 has stored.
      focus: [n1]
      part: logs
    - when: event 2
      say: >
        n1 has answered "ok", so the client relies on the value being stored.
    - when: event 2
      say: >
        This green lamp is a check: a client must be able to read what it wrote.
      part: lamps
    - when: event 3
      say: >
        n1 crashes: it stops without warning. A disk usually survives that.
      focus: [n1]
    - when: event 5
      say: >
        But this disk is broken. n1 restarts with a new one, so its row is empty.
      focus: [n1]
      ask: true
    - when: event 6
      say: >
        The client asks for the value of k1 ("get").
      focus: [n1]
    - when: event 7
      say: >
        n1 cannot tell that it has lost anything. It answers "ok", without a value.
      focus: [n1]
    - when: event 8
      say: >
        The client has read nothing ("null"). A confirmed write is lost, so the lamp turns red.
      part: lamps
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
