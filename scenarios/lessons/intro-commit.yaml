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
  time: 8m
  needs: [lessons/intro-term]
  question: >
    n2 and n3 will elect a new leader, and n3 has neither write. Which writes are sure to survive?
  choices:
    - 'Both writes survive'
    - 'Only x=1 survives'
    - 'Neither write is safe'
  answer: 2
  hint: 'Which entries does a majority have?'
  beats:
    - when: event 11
      say: >
        A client, which is not drawn, asks the leader n1 to set x to 1. n1 adds the entry at index 2
        and sends it on, and it is dashed because it is not final yet.
      focus: [n1]
    - when: event 14
      say: >
        The message to n3 is lost, but n2 has confirmed the entry. n1 counts itself too, so a
        majority has x=1, and it is committed (✓): it is final.
      focus: [n1, n2]
    - when: event 14
      say: >
        Only now does n1 apply the entry: it sets its variable x to 1, and answers the client. The
        table shows only the log, from which the variables follow.
      focus: [n1]
    - when: event 17
      say: >
        n1 is cut off from the other servers, but clients still reach it. It adds x=2 to its log,
        and its messages are lost (red, with ✕).
      focus: [n1]
      ask: true
    - when: event 19
      say: >
        n3 times out first, and asks for votes. If it won, x=1 would be lost, so each request says
        where the candidate's log ends.
      focus: [n3]
    - when: event 20
      say: >
        n2 refuses (✗), because the log of n3 is behind its own. A log is behind if its last entry
        has an older term, or the same term and a lower index.
      focus: [n2]
    - when: event 21
      say: >
        A winner needs the votes of a majority, and a majority has x=1. Two majorities share a
        server, which refuses any candidate without x=1.
      focus: [n2]
    - when: event 25
      say: >
        Then n2 times out, and n3 votes for it in term 3. n2 adds its no-op at index 3, where n1 has
        x=2 (≠).
      focus: [n2]
    - when: event 29
      say: >
        n2 has copied its log to n3, and commits the no-op. That also commits every entry before it,
        so n2 now knows that x=1 is final.
      focus: [n2, n3]
    - when: event 40
      say: >
        The network is repaired, and n1 steps down and copies the log of n2. x=2 is gone, but its
        client was never told "ok", and must try again.
      focus: [n1]
  try:
    - say: 'Let a single server be enough to elect a leader or commit an entry. What goes wrong?'
      replace: 'seed: 1'
      by: "seed: 1\nmutants: [quorum-half]"
      shows: >-
        n3 elects itself without x=1, and commits another entry at index 2. A confirmed write is
        lost.
  source:
    - 'Ongaro, Ousterhout: In Search of an Understandable Consensus Algorithm, §5.3'
