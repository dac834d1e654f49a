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
  time: 9m
  question: >
    No node has a ✓ on y=2 any more. What becomes of y=2?
  choices:
    - 'y=2 is lost with n1'
    - 'y=2 survives the crash, because the followers have copies'
  answer: 2
  hint: 'Look at the rows of n2 and n3.'
  beats:
    - when: event 15
      say: >
        Each circle is a node, also called a server: a computer that sends messages to the others.
        These three each keep a copy of the same data: a few variables, such as x.
      part: cluster
    - when: event 15
      say: >
        They follow rules named Raft: one node, the leader (★), decides on every change, and its
        followers copy it. The pale blue halo only shows which node this text is about.
      focus: [n1]
    - when: event 15
      say: >
        The nodes elect their leader, and they number the elections. That number is the term: here
        every circle says "term 1", and has the colour of that term.
      part: cluster
    - when: event 15
      say: >
        The table has a row for each node, which begins with its name and its vote. The coloured
        boxes are the node's log: the changes that it has stored, from left to right.
      part: logs
    - when: event 15
      say: >
        Each coloured box is a log entry, and the number above its column is its index. In the
        second column, "x=1" means "set x to 1", and the large number is the term in which that was
        written.
      part: logs
    - when: event 15
      say: >
        A new entry is dashed, because it can still be replaced. Once the leader has copied it to
        more than half of the nodes, it is final, or "committed", and each node that learns this
        adds a ✓.
      part: logs
    - when: event 15
      say: >
        The entry in the first column changes nothing. Every new leader begins with such a "no-op",
        so that it has an entry to commit at once.
      part: logs
    - when: event 15
      say: >
        The green label is a lamp: a check that runs after every step. This one, which Raft calls
        "state machine safety", turns red if two nodes have different final entries at one index.
      part: lamps
    - when: event 17
      say: >
        Someone asks the leader to set y to 2, so it adds an entry and sends it to the followers.
        The labels on the lines are these messages: AE stands for AppendEntries, "add this to your
        log".
      focus: [n1]
    - when: event 19
      say: >
        Both followers have stored y=2. An AE also says which entries are final, so they have put a
        ✓ on x=1.
      focus: [n2, n3]
    - when: event 19
      say: >
        Their replies are drawn hollow. On a reply, ✓ just means "yes", and ✗ would mean "no".
      focus: [n2, n3]
    - when: event 21
      say: >
        The replies have arrived, so n1 marks y=2 as final.
      focus: [n1]
    - when: event 21
      say: >
        On a wide screen, the column "at n1" has the leader's notes. "match 3" says that a follower
        has confirmed the entries up to index 3, and "next 4" that index 4 is the next to send.
      part: logs
    - when: event 21
      say: >
        The grey ring around a follower is a timer, which starts again with every message from the
        leader. Each timer runs for a random time, so that one of them ends first.
      focus: [n2, n3]
    - when: event 22
      say: >
        Now n1 crashes: it stops without warning. Its row shows what is left on its disk: the
        entries, but not the ✓ marks, which were only in its memory.
      focus: [n1]
      ask: true
    - when: event 24
      say: >
        Nothing comes from n1, so the timer of n2 runs out. n2 starts term 2, which has a new
        colour, and asks for votes: RV stands for RequestVote.
      focus: [n2]
    - when: event 27
      say: >
        n3 has voted for n2, which now leads and adds its no-op: the box with the large 2. A table
        that lacks room leaves out its first columns ("…").
      focus: [n2]
    - when: event 30
      say: >
        n3 has copied the no-op, so two of three nodes have it. That makes it final, and with it all
        entries before it, so y=2 has its ✓ again.
      focus: [n2, n3]
  try:
    - say: 'Let n3 time out instead of n2. Which node leads term 2, and is y=2 still there?'
      replace: "  - expire n2 election\n  - fire n2 election"
      by: "  - expire n3 election\n  - fire n3 election"
      shows: >-
        n3 leads, and it has y=2 too. Either follower can take over, because both have a copy.
  source:
    - 'Ongaro, Ousterhout: In Search of an Understandable Consensus Algorithm, §5'
