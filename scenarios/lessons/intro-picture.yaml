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
    No node has a ✓ on y=2 any more. What becomes of y=2?
  choices:
    - 'It is lost with n1'
    - 'It stays in the logs'
    - 'It is requested again'
  answer: 2
  hint: 'Look at the rows of n2 and n3.'
  beats:
    - when: event 15
      say: >
        Each circle is a node, also called a server. These three keep copies of the same data.
      part: cluster
    - when: event 15
      say: >
        The leader (★) decides on every change. The pale halo marks what a caption is about.
      focus: [n1]
    - when: event 15
      say: >
        A term is the number of an election. Each circle has the colour of its term.
      part: cluster
    - when: event 15
      say: >
        The table has a row for each node: its name, its vote, and its log.
      part: logs
    - when: event 15
      say: >
        Each box is a log entry. The number above its column is its index.
      part: logs
    - when: event 15
      say: >
        "x=1" means "set x to 1". The large number is the term in which that was written.
      part: logs
    - when: event 15
      say: >
        A dashed entry can still be replaced. A ✓ says that the node knows it to be committed.
      part: logs
    - when: event 15
      say: >
        A box with only a number is a no-op. Every new leader begins with one.
      part: logs
    - when: event 15
      say: >
        A lamp is a check that runs after every step. It turns red if the check fails.
      part: lamps
    - when: event 17
      say: >
        The labels on the lines are messages. AE stands for AppendEntries: "add this to your log".
      focus: [n1]
    - when: event 19
      say: >
        Both followers store y=2. An AE also says what is committed, so x=1 gets its ✓.
      focus: [n2, n3]
    - when: event 19
      say: >
        Replies are drawn hollow. On a reply, ✓ means yes, and ✗ means no.
      focus: [n2, n3]
    - when: event 21
      say: >
        The replies have arrived, so n1 commits y=2.
      focus: [n1]
    - when: event 21
      say: >
        The column "at n1" has the leader's notes. "match 3": this follower has confirmed index 3.
      part: logs
    - when: event 21
      say: >
        "next 4": the fourth entry is the next to send to this follower.
      part: logs
    - when: event 21
      say: >
        The grey ring is a follower's timer. Every message from the leader starts it again.
      focus: [n2, n3]
    - when: event 22
      say: >
        n1 crashes. Its row shows what is left on its disk: the entries, without their ✓.
      focus: [n1]
      ask: true
    - when: event 24
      say: >
        n2 times out, and starts term 2. RV stands for RequestVote, and the dots count the votes.
      focus: [n2]
    - when: event 27
      say: >
        n3 has voted for n2, which now leads, and adds its no-op.
      focus: [n2]
    - when: event 30
      say: >
        Two of three nodes have the no-op. That commits it, and all entries before it.
      focus: [n2, n3]
  try:
    - say: 'Let n3 time out instead of n2. Which node leads term 2, and is y=2 still there?'
      replace: "  - expire n2 election\n  - fire n2 election"
      by: "  - expire n3 election\n  - fire n3 election"
      shows: >-
        n3 leads, and it has y=2 too. Either follower can take over, because both have a copy.
  source:
    - 'Ongaro, Ousterhout: In Search of an Understandable Consensus Algorithm, §5'
