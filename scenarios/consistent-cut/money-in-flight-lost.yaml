# yaml-language-server: $schema=../../schema/scenario.schema.json
name: a snapshot that records only balances misses the money in flight
description: >
  Three branches have 100 coins each. n2 pays n1 10 coins, and n1 starts a snapshot before they
  arrive. n2 now has 90 and n1 still has 100, so ten coins are missing. In the fix, money-in-flight,
  n1 also records what arrives before the marker from n2.
protocol: consistent-cut
options: { pay_ms: 3600000, snapshot_ms: 3600000 }
cluster_config: { nodes: 3 }
network_assumptions: { latency_ms: 10 }
disk: { sync_ms: 0 }
duration: 200ms
seed: 1
mutants: [cut-forgets-channels]
schedule:
  - request n2 pay to=n1 amount=10
  - request n1 snapshot
after_schedule: continue
shows: [record]
expect: { consistent-cut/total: violates }
lesson:
  title: 'Counting the coins'
  summary: 'Three bank branches add up their money while payments are in flight.'
  level: core
  time: 5m
  question: >
    Three bank branches have 100 coins each and pay each other continuously. They cannot be paused.
    n1 asks every branch to record its balance. Is the sum 300?
  choices:
    - 'Yes, if all clocks agree'
    - 'Never'
    - 'Only if no payment is in flight'
  answer: 3
  hint: 'Where are the coins that have left n2 but have not reached n1?'
  beats:
    - when: event 1
      say: >
        Three branches of a bank began with 100 coins each. n2 has just paid ten to n1, and those
        are still in the network.
      focus: [n2]
    - when: event 3
      say: >
        n1 records its 100 coins and sends markers, which tell the others to record their balances.
      focus: [n1]
      pause: true
      ask: true
    - when: event 12
      say: >
        The recorded balances add up to 290 coins. The ten coins left n2 before it recorded, and
        reached n1 after n1 had recorded.
      focus: [n1, n2]
  try:
    - say: 'Let n1 also record what arrives before the marker from n2. Is the sum right?'
      replace: 'mutants: [cut-forgets-channels]'
      by: 'mutants: []'
      shows: 'Yes: 100, 90 and 100 coins, plus ten in flight.'
  source:
    - 'Chandy and Lamport, Distributed Snapshots, 1985'
