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
  time: 9m
  needs: [lessons/intro-majority]
  question: >
    n3 has voted for n1 once, and later for n2. What does it do with the entry from n1?
  choices:
    - 'n3 stores it, because n1 was elected'
    - 'n3 asks n2'
    - 'n3 refuses the entry of the old leader'
  answer: 3
  hint: 'Compare the terms in the circles.'
  beats:
    - when: event 1
      say: >
        Back to Raft, where a leader puts all writes in order. These three servers have just started
        as followers in term 0, before any election, and the timer of n1 was the shortest.
      focus: [n1]
    - when: event 1
      say: >
        So n1 has timed out, and is a candidate for term 1: it votes for itself, and asks for the
        other votes (RV). It has a dot for each server, which fills with that server's vote.
      focus: [n1]
    - when: event 3
      say: >
        A server votes once in a term, for the first suitable candidate that asks. n2 and n3 move to
        term 1, and both reply "yes" (✓).
      focus: [n2, n3]
    - when: event 5
      say: >
        A majority of the votes wins, so n1 leads term 1. It starts its log with a no-op, and sends
        that to the followers.
      focus: [n1]
    - when: event 9
      say: >
        A majority has the entry, so n1 marks it as final (✓). The followers would learn that from
        its next message.
      focus: [n1]
    - when: event 12
      say: >
        But n1 is cut off, which to the others looks like a crash. This time the timer of n2 is the
        shortest: n2 times out, and starts term 2.
      focus: [n2]
    - when: event 16
      say: >
        n2 wins with the vote of n3, and commits its own no-op: two of three are a majority. No
        message reaches n1, so two servers now believe that they lead.
      focus: [n1, n2]
    - when: event 16
      say: >
        The note "match 0" says that n2 has had no reply from n1. A leader knows only what messages
        have told it.
      focus: [n2]
    - when: event 19
      say: >
        The network is repaired, and someone asks n1 to set x to 1. Now the logs differ at index 2
        (≠), which is allowed because x=1 is not final.
      focus: [n1]
    - when: event 19
      say: >
        n1 tells the others to put x=1 at index 2. The labels do not show it, but every message
        carries the term of its sender: here term 1.
      focus: [n1]
      ask: true
    - when: event 21
      say: >
        Both refuse (✗), because term 1 is older than their term 2. Otherwise x=1 would replace the
        entry of the new leader at index 2.
      focus: [n2, n3]
    - when: event 23
      say: >
        The refusal tells n1 of term 2, in which it has not voted, so it steps down. It never
        confirms x=1, and n2 will later replace that entry.
      focus: [n1]
    - when: event 23
      say: >
        Terms tell an old leader from a new one, and no server needs to know the time of day.
      focus: [n1]
  try:
    - say: >-
        A server keeps its term on its disk. Before x=1 is sent, crash n2, and restart n3 without
        its term: what becomes of x=1?
      replace: "  - request n1 put x 1\n  - run 10ms\n  - run 10ms"
      by: "  - crash n2 n3\n  - restart n3\n  - request n1 put x 1\n  - run 20ms\nmutants: [term-not-persisted]"
      shows: >-
        n3 obeys the old leader. x=1 replaces an entry that n2 had made final.
  source:
    - 'Ongaro, Ousterhout: In Search of an Understandable Consensus Algorithm, §5.1'
