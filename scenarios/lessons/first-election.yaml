# yaml-language-server: $schema=../../schema/scenario.schema.json
name: three servers without a leader elect one
protocol: raft
cluster_config: { nodes: 3 }
disk: { sync_ms: 0 }
seed: 1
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
  question: >
    n2 needs the votes of a majority. How many of the other two must vote for it?
  choices:
    - 'One'
    - 'Both'
    - 'None: it was the first to time out'
  answer: 1
  hint: 'It has already voted for itself.'
  beats:
    - when: event 0
      say: >
        Three equal servers start together, and each waits for a random time. n2 is the first to
        time out: it starts term 1, votes for itself, and asks the others for their votes.
      ask: true
    - when: event 1
      say: >
        The request arrives. This server has not voted in term 1 yet, so it grants its vote, and
        writes the vote to disk before it replies.
    - when: leader elected
      say: >
        With two votes of three it leads (★), and starts its log with an empty entry. No server
        votes twice in a term, so no rival can get a majority too.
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
