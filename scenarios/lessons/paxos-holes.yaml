# yaml-language-server: $schema=../../schema/scenario.schema.json
name: a new leader leaves a hole in the log, and no later write is applied
protocol: multi-paxos
# The timers are long, so that only those fire that the schedule names.
options: { election_timeout_ms: [1000, 2000], heartbeat_ms: 500 }
cluster_config: { nodes: 3 }
network_assumptions: { latency_ms: 10, shape: fixed }
disk: { sync_ms: 0 }
seed: 1
mutants: [paxos-gap-not-filled]
invariants: [multi-paxos/agreement]
schedule:
  - expire n1 election
  - fire n1 election
  - run 30ms
  - request n1 put x 1
  - drop n2<-n1 Accept
  - drop n3<-n1 Accept
  - request n1 put y 2
  - run 30ms
  - crash n1
  - expire n2 election
  - fire n2 election
  - run 10ms
  - run 20ms
  - request n2 put z 3
  - run 30ms
after_schedule: stop
shows: [leader elected in n2]
expect: holds
lesson:
  title: 'Holes after a new leader'
  summary: 'A new leader finds an empty slot before a filled one.'
  level: core
  time: 4m
  needs: [lessons/paxos-duel]
  rule: 'A new leader fills each hole in the log with a no-op.'
  question: >
    n2 is about to lead. In correct Multi-Paxos, what does it do about slot 1?
  choices:
    - 'It leaves the slot empty'
    - 'It moves y=2 there'
    - 'It proposes a no-op there'
  answer: 3
  hint: 'Can n3 tell a slot that stays empty from one whose value it has missed?'
  beats:
    - when: event 9
      say: >
        In Multi-Paxos, one ballot covers all slots of the log. n1 proposes x=1 for slot 1.
      focus: [n1]
    - when: event 11
      say: >
        Both messages are lost, so only n1 has accepted x=1.
      focus: [n1]
    - when: event 19
      say: >
        y=2 is chosen for slot 2. Slots are applied in order, so it waits behind the hole.
      focus: [n2, n3]
    - when: event 24
      say: >
        n1 crashes, and n2 times out. In phase 1, neither n2 nor n3 has anything for slot 1.
      focus: [n2, n3]
      ask: true
    - when: event 27
      say: >
        This n2 leads, and leaves the hole.
      focus: [n2]
    - when: event 34
      say: >
        z=3 is chosen too. But nothing behind the hole is applied, so no client gets an answer.
      focus: [n2, n3]
    - when: event 25
      restored: true
      say: >
        Back to phase 1. A majority has nothing in slot 1, so n2 proposes a no-op there.
      focus: [n2]
    - when: event 39
      say: >
        The hole is closed. n2 and n3 apply all three slots.
      focus: [n2, n3]
  try:
    - say: 'Keep the bug, but let x=1 reach n3. Is there a hole?'
      replace: "  - drop n3<-n1 Accept\n"
      by: ''
      shows: 'No: x=1 is chosen for slot 1, and all three writes are applied.'
  source:
    - 'Lamport: Paxos Made Simple (2001), §3'
