# yaml-language-server: $schema=../../schema/scenario.schema.json
name: three nodes copy a write, and replace their leader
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
  - run 40ms
  - request n1 put y 2
  - run 10ms
  - run 30ms
  - crash n1
  - expire n2 election
  - fire n2 election
  - run 60ms
after_schedule: stop
shows: [leader elected in n2]
expect: holds
lesson:
  title: 'How to read the picture'
  summary: 'What a node, a term and a log entry look like.'
  level: intro
  time: 6m
  question: >
    What will the table show once these two messages have arrived?
  choices:
    - 'y=2 in all three rows'
    - 'y=2 only in the row of n1'
    - 'y=2 in place of x=1'
  answer: 1
  hint: 'A log only grows at its end.'
  beats:
    - when: event 15
      say: >
        Each circle is a node, also called a server: a computer that can send messages to the
        others. These three, n1, n2 and n3, each keep a copy of the same data.
      part: cluster
    - when: event 15
      say: >
        They follow a set of rules named Raft. One node, the leader (★), decides on every change to
        the data, and the others, its followers, copy it.
      focus: [n1]
    - when: event 15
      say: >
        The nodes elect their leader, and they number the elections. That number is the term: here
        every circle says "term 1", and has the colour of that term.
      part: cluster
    - when: event 15
      say: >
        The table has a row for each node, which begins with its name and its vote. The rest of the
        row is the node's log: the list of changes that it has stored, from left to right.
      part: logs
    - when: event 15
      say: >
        Each box is a log entry, and its position is its index. The entry at index 2 says "set x to
        1", and its large 1 is the term in which it was written.
      part: logs
    - when: event 15
      say: >
        The entry at index 1 changes nothing: every new leader begins with such a "no-op". A box is
        dashed until its node knows that the entry is final, or "committed" (✓).
      part: logs
    - when: event 17
      say: >
        Someone asks the leader to set y to 2, so it adds an entry and sends it to the followers.
        The labels on the lines are these messages: AE stands for AppendEntries, "add this to your
        log".
      focus: [n1]
      ask: true
    - when: event 19
      say: >
        Both followers have stored y=2, and send a reply, which is drawn hollow. The message also
        told them that x=1 is final.
      focus: [n2, n3]
    - when: event 21
      say: >
        The replies have arrived, so n1 marks y=2 as final. It also notes how far each follower has
        copied: "match 3" and "next 4", in the last column of a wide screen.
      focus: [n1]
    - when: event 22
      say: >
        Now n1 crashes: it stops without warning. The grey arc around a follower is a timer, which
        shows how much longer it will wait to hear from a leader.
      focus: [n1]
    - when: event 30
      say: >
        The timer of n2 has run out, and n2 has won a new election. Term 2 has a new colour, but
        each older entry keeps the term in which it was written.
      focus: [n2]
    - when: event 30
      say: >
        The green label is a lamp: a check that runs after every step. This one, "state machine
        safety", turns red if two nodes ever have different final entries at one index.
      part: lamps
  try:
    - say: 'Let n3 time out instead of n2. Which node leads term 2, and is y=2 still there?'
      replace: "  - expire n2 election\n  - fire n2 election"
      by: "  - expire n3 election\n  - fire n3 election"
      shows: >-
        n3 leads, and it has y=2 too. Either follower can take over, because both have a copy.
  source:
    - 'Ongaro, Ousterhout: In Search of an Understandable Consensus Algorithm, §5'
