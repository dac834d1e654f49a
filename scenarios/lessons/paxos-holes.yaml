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
  time: 5m
  needs: [lessons/paxos-duel]
  question: >
    What should the new leader n2 do about slot 1?
  choices:
    - 'Leave it empty'
    - 'Wait for n1'
    - 'Propose a value that does nothing'
  answer: 3
  hint: 'Can n3 tell a slot that stays empty from one whose value it has missed?'
  beats:
    - when: event 9
      say: >
        Multi-Paxos chooses a value for each position of a log, called a slot. One phase 1 covers
        all slots, so the leader n1 proposes x=1 for slot 1 at once.
      focus: [n1]
    - when: event 19
      say: >
        Both messages are lost, but y=2 is chosen in slot 2. Servers apply the slots in order, so
        y=2 waits behind the hole.
      focus: [n2, n3]
    - when: event 24
      say: >
        n1 crashes, and loses its ✓, which was only in memory. n2 times out and runs phase 1, but
        neither n2 nor n3 has anything in slot 1.
      focus: [n2]
      ask: true
    - when: event 27
      say: >
        A majority has reported nothing for slot 1, so the new leader n2 is free to fill it. This n2
        has a bug: it leaves the hole.
      focus: [n2]
    - when: event 34
      say: >
        z=3 is chosen too, but nothing is applied, and no client gets an answer. A new leader must
        fill each hole with a no-op, a value that does nothing.
      focus: [n2, n3]
  try:
    - say: 'Let n2 fill the hole. What is applied?'
      replace: 'mutants: [paxos-gap-not-filled]'
      by: 'mutants: []'
      shows: >-
        All three slots: a no-op, y=2 and z=3. x=1 was never confirmed, so its client must retry.
  source:
    - 'Lamport: Paxos Made Simple (2001), §3'
