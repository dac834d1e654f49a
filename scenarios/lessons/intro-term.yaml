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
  time: 8m
  needs: [lessons/intro-majority]
  question: >
    n3 has voted for n1 once, and later for n2. What does it do with the entry from n1?
  choices:
    - 'It stores it: n1 was elected'
    - 'It asks n2'
    - 'It refuses it'
  answer: 3
  hint: 'Compare the terms in the circles.'
  beats:
    - when: event 1
      say: >
        Back to Raft, where copies stay equal because one server, the leader, puts all writes in
        order. These three have just started, and have no leader yet.
      focus: [n1]
    - when: event 1
      say: >
        A server that hears from no leader for a while times out. So n1 becomes a candidate, and
        asks the others for their votes (RV).
      focus: [n1]
    - when: event 5
      say: >
        Elections are numbered, and the number is called the term. Each server votes once in a term,
        and a majority wins.
      focus: [n1]
    - when: event 5
      say: >
        n1 leads term 1. It starts its list of writes, the log, with an empty entry: a "no-op".
      focus: [n1]
    - when: event 9
      say: >
        The others have copied that entry, which makes it final (✓). The lamp at the top stays green
        as long as final entries agree.
      focus: [n1]
    - when: event 12
      say: >
        n1 is cut off, which to the others looks like a crash. n2 times out, and starts term 2.
      focus: [n2]
    - when: event 16
      say: >
        n2 wins with the vote of n3, and adds its own no-op. No message reaches n1, so two servers
        now believe that they lead.
      focus: [n1, n2]
    - when: event 19
      say: >
        The network is repaired, and n1 tells the others to add a client's x=1 to their logs. Every
        message carries the term of its sender.
      focus: [n1]
      ask: true
    - when: event 21
      say: >
        Both refuse (✗), because term 1 is older than their term 2. Otherwise x=1 would replace an
        entry of the new leader.
      focus: [n2, n3]
    - when: event 23
      say: >
        The refusal tells n1 of term 2, so it steps down without confirming x=1. Terms tell an old
        leader from a new one, without any clock.
      focus: [n1]
  try:
    - say: 'Crash n2, and let n3 forget its term in a restart. What becomes of x=1?'
      replace: "  - request n1 put x 1\n  - run 10ms\n  - run 10ms"
      by: "  - crash n2 n3\n  - restart n3\n  - request n1 put x 1\n  - run 20ms\nmutants: [term-not-persisted]"
      shows: >-
        n3 obeys the old leader. x=1 replaces an entry that n2 had made final.
  source:
    - 'Ongaro, Ousterhout: In Search of an Understandable Consensus Algorithm, §5.1'
