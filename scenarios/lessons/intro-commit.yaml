# yaml-language-server: $schema=../../schema/scenario.schema.json
name: an entry on a majority outlives its leader, and an entry on one server does not
protocol: raft
# The timers are long, so that only those fire that the schedule names.
options: { election_timeout_ms: [1000, 2000], heartbeat_ms: 500 }
cluster_config: { nodes: 3 }
network_assumptions: { latency_ms: 10, shape: fixed }
disk: { sync_ms: 0 }
seed: 1
invariants: [raft/state-machine-safety]
schedule:
  - expire n1 election
  - fire n1 election
  - run 40ms
  - request n1 put x 1
  - run 20ms
  - isolate n1
  - request n1 put x 2
  - expire n2 election
  - fire n2 election
  - run 40ms
  - heal all
  - expire n2 heartbeat
  - fire n2 heartbeat
  - run 60ms
after_schedule: stop
expect: holds
lesson:
  title: 'What is a commit?'
  level: intro
  time: 5m
  needs: [lessons/intro-term]
  question: >
    n2 and n3 will elect a new leader. Which of the two writes are sure to survive?
  choices:
    - 'Both: a leader stored them'
    - 'Only x=1'
    - 'Neither'
  answer: 2
  hint: 'Which entries does a majority have?'
  beats:
    - when: event 11
      say: >
        n1 has been elected, and a client writes x=1. n1 adds it to its log at position 2, called
        the index, and sends it to the others. A dashed border means that this server does not know
        the entry to be final.
      focus: [n1]
    - when: event 15
      say: >
        The followers report that they have it ("match 2"). An entry that its leader has copied to a
        majority is committed (✓): it is final. Only now does n1 apply it, which means setting x to
        1, and answer the client.
      focus: [n1]
    - when: event 18
      say: >
        n1 is cut off before it can tell the others of the commit. A client writes x=2. n1 adds it
        to its log, but its messages are lost.
      focus: [n1]
      ask: true
    - when: event 24
      say: >
        n2 times out and wins term 2. Servers vote only for a log that is as up to date as their
        own, so every winner has x=1. n2 commits its no-op at index 3, where n1 has x=2 (≠).
      focus: [n2]
    - when: event 35
      say: >
        The network is repaired. n1 steps down and copies the log of n2, so x=2 is gone. No promise
        is broken: x=2 was never committed, so it was neither applied nor confirmed.
      focus: [n1]
  try:
    - say: 'Let one server count as a quorum, so that n1 commits x=2 alone. What goes wrong?'
      replace: 'seed: 1'
      by: "seed: 1\nmutants: [quorum-half]"
      shows: >-
        n1 confirms x=2, but n2 commits another entry at index 3. A confirmed write is lost.
  source:
    - 'Ongaro, Ousterhout: In Search of an Understandable Consensus Algorithm, §5.3'
