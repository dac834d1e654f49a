# yaml-language-server: $schema=../../schema/scenario.schema.json
name: two servers lead the same term, because half of the cluster counts as a majority
protocol: raft
cluster_config: { nodes: 2 }
disk: { sync_ms: 0 }
seed: 1
mutants: [quorum-half]
invariants: [raft/election-safety]
schedule:
  - fire n1 election
  - fire n2 election
after_schedule: stop
expect: { raft/election-safety: violates }
lesson:
  title: 'A quorum of half'
  summary: 'Two servers stand for election, and neither hears from the other.'
  level: intro
  time: 3m
  needs: [lessons/split-vote]
  hide: [indexes]
  rule: 'A leader needs the votes of more than half of the servers.'
  question: >
    A cluster of two servers has no leader. Both time out together: in correct Raft, how many will
    lead term 1?
  choices:
    - 'Neither server'
    - 'One server'
    - 'Both servers'
  answer: 1
  hint: 'Each candidate votes for itself.'
  beats:
    - when: event 0
      say: >
        Here half of the servers are enough. n1 times out, and its own vote elects it.
      focus: [n1]
    - when: event 1
      say: >
        n2 has heard nothing, times out, and elects itself too. Term 1 has two leaders.
      focus: [n2]
    - when: event 1
      say: >
        Unlike two majorities, two halves need not share a server.
      focus: [n1, n2]
    - when: event 0
      restored: true
      say: >
        Again n1 times out. One vote of two is no majority, so it remains a candidate.
      focus: [n1]
    - when: event 1
      say: >
        So does n2. Term 1 has no leader, which is safe: a later term can elect one.
      focus: [n1, n2]
  try:
    - say: 'Keep the bug, but use three servers, where half rounds down to one. Is that better?'
      replace: 'nodes: 2'
      by: 'nodes: 3'
      shows: 'No: again each elects itself.'
  source:
    - 'Ongaro, Ousterhout: In Search of an Understandable Consensus Algorithm (extended version), §5.2'
  challenge:
    say: 'Make two leaders in one term, among four servers.'
    mutant: quorum-half
    goal: raft/election-safety
    max_actions: 5
    nodes: 4
    hint: 'Split the cluster into halves, and let each half hold an election.'
