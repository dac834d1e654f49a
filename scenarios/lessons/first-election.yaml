# yaml-language-server: $schema=../../schema/scenario.schema.json
name: three servers without a leader elect one
protocol: raft
cluster_config: { nodes: 3 }
disk: { sync_ms: 0 }
seed: 1
invariants: [raft/election-safety]
schedule:
  - run until leader elected
after_schedule: stop
shows: [leader elected]
expect: standstill
lesson:
  title: 'Who leads?'
  summary: 'Three equal servers choose one of themselves, by messages alone.'
  level: intro
  time: 3m
  needs: [lessons/intro-majority]
  hide: [lamps, entries, indexes]
  question: >
    n2 has its own vote. How many more does it need to lead?
  choices:
    - 'No more votes'
    - 'One more vote'
    - 'Two more votes'
  answer: 2
  hint: 'How many of three servers are a majority?'
  beats:
    - when: event 0
      say: >
        Raft is a set of rules. It lets one server put all writes in order: the leader.
    - when: event 0
      say: >
        Without a leader, each follower waits a random time (grey ring). n2 times out first.
      focus: [n2]
    - when: event 0
      say: >
        n2 is a candidate in election 1, called term 1. It votes for itself, and asks the others
        (RV).
      focus: [n2]
      ask: true
    - when: event 1
      say: >
        A server has one vote in each term. n3 gives it to n2, and replies yes (✓).
      focus: [n3]
    - when: event 2
      say: >
        n1 does the same. The table shows how each server has voted.
      focus: [n1]
    - when: event 3
      say: >
        The first reply makes two votes of three: a majority. n2 is the leader (★).
      focus: [n2]
    - when: event 3
      say: >
        This lamp checks that no term has two leaders. Their majorities would have to share a voter.
      part: lamps
  try:
    - say: 'Use five servers. How many votes does the candidate need now?'
      replace: 'nodes: 3'
      by: 'nodes: 5'
      shows: 'Three: its own and two others.'
    - say: 'Use another seed for the random timeouts. Which server leads now?'
      replace: 'seed: 1'
      by: 'seed: 2'
      shows: 'n1, which timed out first. The same seed always gives the same run.'
  source:
    - 'Ongaro, Ousterhout: In Search of an Understandable Consensus Algorithm (extended version), §5.2'
