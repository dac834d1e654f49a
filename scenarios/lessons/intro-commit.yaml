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
skip: [raft/leader-completeness]
schedule:
  - expire n1 election
  - fire n1 election
  - run 40ms
  - request n1 put x 1
  - drop n3<-n1 AppendEntries
  - run 20ms
  - isolate n1
  - request n1 put x 2
  - expire n3 election
  - fire n3 election
  - run 20ms
  - expire n2 election
  - fire n2 election
  - run 60ms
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
  hide: [indexes]
  question: >
    n2 and n3 will elect a new leader. Which writes are sure to survive?
  choices:
    - 'Both x=1 and x=2'
    - 'x=1, but not x=2'
    - 'Neither x=1 nor x=2'
  answer: 2
  hint: 'Which entries does a majority have?'
  beats:
    - when: event 11
      say: >
        A client asks the leader n1 to set x to 1. The entry is dashed: not yet committed.
      focus: [n1]
    - when: event 13
      say: >
        The message to n3 is lost, but n2 stores x=1.
      focus: [n2, n3]
    - when: event 14
      say: >
        n1 and n2 are a majority, and x=1 is from the leader's own term. So n1 commits it (✓).
      focus: [n1, n2]
    - when: event 14
      say: >
        Only now does n1 apply the entry: it sets x to 1, and answers the client.
      focus: [n1]
    - when: event 14
      say: >
        n2 has no ✓ yet. A follower learns of a commit from the leader's next AE.
      focus: [n2]
    - when: event 17
      say: >
        n1 is cut off from the other servers. It adds a client's x=2, but cannot copy it.
      focus: [n1]
      ask: true
    - when: event 19
      say: >
        n3 times out first. It lacks x=1, and its request says where its log ends.
      focus: [n3]
    - when: event 20
      say: >
        n2 refuses (✗): a server never votes for a candidate whose log is behind its own.
      focus: [n2]
    - when: event 20
      say: >
        Behind means that the last entry has an older term, or the same term and a lower index.
      focus: [n2, n3]
      part: logs
    - when: event 21
      say: >
        Every majority includes n1 or n2, which have x=1. So n3 cannot win.
      focus: [n2]
    - when: event 21
      say: >
        Counting copies is safe only for an entry of the leader's own term. The lesson "Figure 8"
        shows why.
    - when: event 25
      say: >
        Then n2 times out, and wins term 3. Its no-op has index 3, where n1 has x=2.
      focus: [n2]
    - when: event 29
      say: >
        n2 copies its log to n3, and commits the no-op. That commits all earlier entries too.
      focus: [n2, n3]
    - when: event 33
      say: >
        The network heals. n1 hears of term 3, and steps down.
      focus: [n1]
    - when: event 40
      say: >
        n1 copies the log of n2, so x=2 is gone. Its client was never told "ok".
      focus: [n1]
  try:
    - say: 'Break a rule: let a single server be a quorum. What goes wrong?'
      replace: 'seed: 1'
      by: "seed: 1\nmutants: [quorum-half]"
      shows: 'n3 elects itself without x=1, and commits another entry at index 2.'
  source:
    - 'Ongaro, Ousterhout: In Search of an Understandable Consensus Algorithm, §5.3'
