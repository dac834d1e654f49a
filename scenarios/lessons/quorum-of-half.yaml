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
  level: intro
  time: 2m
  needs: [lessons/split-vote]
  question: >
    In a cluster of two, the quorum has been changed so that half of the servers can elect a leader.
    What can go wrong?
  choices:
    - 'Each server elects itself'
    - 'Nothing: two is an even number'
    - 'Elections take longer'
  answer: 1
  beats:
    - when: event 0
      say: >
        n1 times out and votes for itself. One of two is half, so it becomes the leader, and commits
        its first entry alone.
      focus: [n1]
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
