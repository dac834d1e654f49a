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
  summary: 'Half of the servers are allowed to elect a leader.'
  level: intro
  time: 2m
  needs: [lessons/split-vote]
  question: >
    n2 has heard nothing from n1, and its timer is about to run out. What happens then?
  choices:
    - 'n2 elects itself too'
    - 'n2 votes for n1'
    - 'Nothing: term 1 already has a leader'
  answer: 1
  beats:
    - when: event 0
      say: >
        In this cluster of two, half of the servers count as a quorum. So when n1 times out, its own
        vote makes it the leader, and it commits its first entry alone.
      focus: [n1]
      ask: true
    - when: event 1
      say: >
        n2 has received nothing, so it times out, votes for itself, and leads the same term. Unlike
        majorities, these two quorums share no server.
      focus: [n2]
  try:
    - say: 'Require a majority again. Which server leads?'
      replace: 'mutants: [quorum-half]'
      by: 'mutants: []'
      shows: 'Neither: each has only its own vote, and needs two.'
    - say: 'Use three servers, where half rounds down to one. Is that better?'
      replace: 'nodes: 2'
      by: 'nodes: 3'
      shows: 'No: again each elects itself.'
  source:
    - 'Ongaro, Ousterhout: In Search of an Understandable Consensus Algorithm (extended version), §5.2'
