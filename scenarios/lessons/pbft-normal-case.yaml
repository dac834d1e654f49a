# yaml-language-server: $schema=../../schema/scenario.schema.json
name: four replicas order a request in three phases
protocol: pbft
# The timers are long, so that only those fire that the schedule names.
options: { view_change_ms: 1000, status_ms: 1000 }
cluster_config: { nodes: 4 }
network_assumptions: { latency_ms: 10, shape: fixed }
disk: { sync_ms: 0 }
seed: 1
invariants: [pbft/agreement]
schedule:
  - request n1 put x 1
  - run 10ms
  - run 10ms
  - run 10ms
after_schedule: stop
shows: [decided 1]
expect: holds
lesson:
  title: 'PBFT: the normal case'
  summary: 'Four replicas order a request in three phases, without trusting any single one.'
  level: intro
  time: 5m
  needs: [lessons/intro-commit]
  question: >
    The PrePrepare has a valid signature of the primary. May a backup execute x=1 when it arrives?
  choices:
    - 'Yes: it is signed'
    - 'No: it must first hear from the others'
  answer: 2
  hint: 'A signature shows who said something. Does it show what they said to others?'
  beats:
    - when: event 1
      say: >
        Raft and Paxos trust every message. Practical Byzantine Fault Tolerance (PBFT) also survives
        servers that lie, which are called Byzantine.
      focus: [n1]
    - when: event 1
      say: >
        Four replicas tolerate one of those: f = 1. All messages are signed, so no replica can speak
        for another.
      focus: [n1]
    - when: event 1
      say: >
        The leader is called the primary, the others are backups, and a term is a view.
      focus: [n1]
    - when: event 1
      say: >
        Phase 1: the primary gives a client's x=1 sequence number 1, and announces that in a
        PrePrepare.
      focus: [n1]
      ask: true
    - when: event 4
      say: >
        Phase 2: the primary might have lied, so each backup tells all what it got, in a Prepare.
        The dots count two votes so far: the primary's and its own.
      focus: [n2, n3, n4]
    - when: event 13
      say: >
        With three matching votes a replica is prepared: no other request can get number 1 in this
        view. In phase 3 it tells the others so, in a Commit.
    - when: event 25
      say: >
        With three Commits, a replica executes the request (✓) and answers the client. The client
        believes f + 1 = 2 equal answers, because one of them is from an honest replica.
  try:
    - say: 'Crash one backup first. Is x=1 executed?'
      replace: '  - request n1'
      by: "  - crash n4\n  - request n1"
      shows: >-
        Yes: three replicas are enough.
    - say: 'Crash two backups. Is x=1 executed?'
      replace: '  - request n1'
      by: "  - crash n3 n4\n  - request n1"
      shows: >-
        No. It stays at two votes of three, and the client waits.
  source:
    - 'Castro, Liskov: Practical Byzantine Fault Tolerance (1999), §4.2'
