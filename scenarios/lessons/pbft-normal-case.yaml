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
  time: 4m
  needs: [lessons/intro-commit]
  question: >
    The PrePrepare arrives, and its signature is valid. What does a backup do next?
  choices:
    - 'It tells all other replicas'
    - 'It tells only the primary'
    - 'It executes x=1 at once'
  answer: 1
  hint: 'A signature shows who said something. Does it show what they said to others?'
  beats:
    - when: event 1
      say: >
        Practical Byzantine Fault Tolerance (PBFT) survives servers that lie. Those are called
        Byzantine.
      focus: [n1]
    - when: event 1
      say: >
        Four replicas tolerate one of them. The leader is the primary, and a term is a view.
      focus: [n1]
    - when: event 1
      say: >
        Phase 1: the primary gives x=1 the number 1, and tells the backups in a signed PrePrepare.
      focus: [n1]
      ask: true
    - when: event 4
      say: >
        Phase 2: the primary might have lied, so each backup tells all what it got, in a Prepare.
      focus: [n2, n3, n4]
    - when: event 4
      say: >
        The dots count matching votes. Each backup has two: the primary's and its own.
      focus: [n2, n3, n4]
      part: logs
    - when: event 13
      say: >
        With three votes, a replica is prepared: no other request can get number 1 in this view.
    - when: event 13
      say: >
        Phase 3: each replica tells the others that it is prepared, in a Commit.
    - when: event 25
      say: >
        With three Commits, a replica executes the request (✓), and answers the client.
    - when: event 25
      say: >
        The client waits for two equal answers, because one of them must be honest.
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
