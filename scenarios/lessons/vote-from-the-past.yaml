# yaml-language-server: $schema=../../schema/scenario.schema.json
name: a vote for an older term is counted in the new one
protocol: raft
cluster_config: { nodes: 3 }
disk: { sync_ms: 0 }
seed: museum 2/6
mutants: [stale-vote-reply]
invariants: [raft/election-safety]
schedule:
  - fire n2 election
  - deliver n1<-n2 RequestVote
  - fire n1 election
  - deliver n3<-n1 RequestVote
  - deliver n1<-n3 RequestVoteReply
  - fire n2 election
  - deliver n2<-n1 RequestVoteReply
after_schedule: stop
expect: { raft/election-safety: violates }
lesson:
  title: 'A vote from the past'
  summary: 'A vote arrives after the candidate has begun its next election.'
  level: core
  time: 4m
  needs: [lessons/term-forgotten]
  diagram: true
  hide: [indexes]
  rule: 'A candidate counts only the votes that were given in its current term.'
  question: >
    The delayed yes from n1 arrives. In correct Raft, what is n2 afterwards?
  choices:
    - 'A candidate'
    - 'A leader'
    - 'A follower'
  answer: 1
  hint: 'For which server has n1 voted in term 2?'
  beats:
    - when: event 1
      say: >
        n1 votes for n2 in term 1, but its reply is delayed.
      focus: [n1, n2]
    - when: event 4
      say: >
        n1 hears from no leader. It starts term 2, and wins with the vote of n3.
      focus: [n1, n3]
    - when: event 5
      say: >
        n2 has heard nothing. It times out again, and is a candidate in term 2.
      focus: [n2]
      pause: true
      ask: true
    - when: event 6
      say: >
        This n2 counts the vote from term 1. Term 2 now has two leaders.
      focus: [n1, n2]
    - when: event 5
      restored: true
      say: >
        Back to the delayed vote. Like every message, it carries its term: 1.
      focus: [n2]
    - when: event 6
      say: >
        n2 ignores the old vote, and remains a candidate. Only n1 leads term 2.
      focus: [n1, n2]
  source:
    - 'Ongaro, Ousterhout: In Search of an Understandable Consensus Algorithm (extended version), §5.1'
  challenge:
    say: 'Let a late vote make a second leader.'
    mutant: stale-vote-reply
    goal: raft/election-safety
    max_actions: 7
    hint: >-
      Cut n1 from n3, time out n1, step once, and hold the vote. Time out n3 twice, and step until it
      leads. Time out n1, and deliver the vote.
