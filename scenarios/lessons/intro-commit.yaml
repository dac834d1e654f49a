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
shows: [leader elected in n2, truncate, converged]
expect: holds
lesson:
  title: 'What is a commit?'
  summary: 'A leader stores two writes, but can copy only one of them.'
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
        The leader n1 adds a client's x=1 to its log, at index 2, and sends it on. The entry is
        dashed: it is not yet known to be final.
      focus: [n1]
    - when: event 15
      say: >
        The followers report that they have it ("match 2"). An entry that its leader has copied to a
        majority is committed (✓): it is final.
      focus: [n1]
    - when: event 15
      say: >
        Only now does n1 apply the entry: it sets x to 1, and answers the client.
      focus: [n1]
    - when: event 18
      say: >
        n1 is cut off before it can tell the others of the commit. It adds a client's x=2 to its
        log, but its messages are lost.
      focus: [n1]
      ask: true
    - when: event 24
      say: >
        n2 times out and wins term 2. It commits its no-op at index 3, where n1 has x=2 (≠).
      focus: [n2]
    - when: event 24
      say: >
        Servers vote only for a log that is as up to date as their own. So every winner has x=1.
      focus: [n2]
    - when: event 35
      say: >
        The network is repaired, and n1 steps down and copies the log of n2. x=2 is gone, but it was
        never committed, so no client relies on it.
      focus: [n1]
  try:
    - say: 'Let one server count as a quorum, so that n1 commits x=2 alone. What goes wrong?'
      replace: 'seed: 1'
      by: "seed: 1\nmutants: [quorum-half]"
      shows: >-
        n1 confirms x=2, but n2 commits another entry at index 3. A confirmed write is lost.
  source:
    - 'Ongaro, Ousterhout: In Search of an Understandable Consensus Algorithm, §5.3'
