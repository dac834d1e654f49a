# yaml-language-server: $schema=../../schema/scenario.schema.json
name: a replaced leader returns, and its old term gives it away
protocol: raft
# The timers are long, so that only those fire that the schedule names.
options: { election_timeout_ms: [1000, 2000], heartbeat_ms: 500 }
cluster_config: { nodes: 3 }
network_assumptions: { latency_ms: 10, shape: fixed }
disk: { sync_ms: 0 }
seed: 1
invariants: [raft/state-machine-safety]
skip: [raft/leader-completeness]
schedule:
  - expire n1 election
  - fire n1 election
  - run 20ms
  - run 20ms
  - isolate n1
  - expire n2 election
  - fire n2 election
  - run 40ms
  - heal all
  - request n1 put x 1
  - run 10ms
  - run 10ms
after_schedule: stop
shows: [leader elected in n2, stale-leader]
expect: holds
lesson:
  title: 'What is a term?'
  summary: 'A leader is replaced while it is cut off, and then comes back.'
  level: intro
  time: 5m
  needs: [lessons/first-election]
  hide: [lamps, indexes]
  question: >
    n2 and n3 once voted for n1. How many servers will store x=1, n1 included?
  choices:
    - 'Three servers'
    - 'Two servers'
    - 'One server'
  answer: 3
  hint: 'Compare the terms in the circles.'
  beats:
    - when: event 5
      say: >
        n1 has won term 1. Its row shows its log: a list of changes, called entries.
      focus: [n1]
      part: logs
    - when: event 5
      say: >
        A new leader first adds a no-op: an entry that changes nothing. The large 1 is its term.
      focus: [n1]
    - when: event 5
      say: >
        n1 sends the entry to its followers, in an AppendEntries message (AE).
      focus: [n1]
    - when: event 7
      say: >
        The followers store it. The number above a column is the entry's index.
      focus: [n2, n3]
      part: logs
    - when: event 9
      say: >
        A majority has this entry of its term, so n1 commits it (✓): it is now final.
      focus: [n1]
    - when: event 9
      say: >
        This lamp checks that no two servers commit different entries at one index.
      part: lamps
    - when: event 12
      say: >
        n1 is cut off, which looks like a crash. n2 times out, and starts term 2.
      focus: [n2]
    - when: event 16
      say: >
        n2 wins with the vote of n3, and commits its own no-op. Each term has its colour.
      focus: [n2]
    - when: event 16
      say: >
        No message has told n1 of this. Two servers now believe that they lead.
      focus: [n1, n2]
    - when: event 19
      say: >
        The network heals, and a client asks n1 to set x to 1. n1 adds the entry x=1.
      focus: [n1]
    - when: event 19
      say: >
        The logs now differ at index 2 (≠). n1 sends x=1 to the others.
      focus: [n1]
      ask: true
    - when: event 21
      say: >
        Every message carries its sender's term. Both refuse (✗), because term 1 is older than
        theirs.
      focus: [n2, n3]
    - when: event 23
      say: >
        The refusal tells n1 of term 2, so it steps down. It never commits x=1.
      focus: [n1]
    - when: event 23
      say: >
        Terms tell an old leader from a new one, without any clock.
      focus: [n1]
  try:
    - say: 'Break a rule: crash n2, and let n3 restart without its term. What becomes of x=1?'
      replace: "  - request n1 put x 1\n  - run 10ms\n  - run 10ms"
      by: "  - crash n2 n3\n  - restart n3\n  - request n1 put x 1\n  - run 20ms\nmutants: [term-not-persisted]"
      shows: 'n3 obeys the old leader. x=1 replaces an entry that n2 had committed.'
  source:
    - 'Ongaro, Ousterhout: In Search of an Understandable Consensus Algorithm, §5.1'
