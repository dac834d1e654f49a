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
  time: 3m
  rule: "A snapshot also records each payment that arrives before its sender's marker."
  question: >
    Each branch records its coins when a marker arrives. In a correct snapshot, where are the ten
    coins?
  choices:
    - 'In the balance of n1'
    - 'In the balance of n2'
    - 'In neither balance'
  answer: 3
  hint: 'Have the coins left n2 when it records? Had they reached n1?'
  beats:
    - when: event 1
      say: >
        Three branches of a bank began with 100 coins each. n2 is paying ten to n1.
      focus: [n2]
    - when: event 3
      say: >
        n1 starts a snapshot: it records its 100 coins, and sends markers to the others.
      focus: [n1]
      pause: true
      ask: true
    - when: event 5
      say: >
        n2 records 90 coins, and n3 records 100. Both pass markers on.
      focus: [n2, n3]
    - when: event 6
      say: >
        The ten coins arrive after n1 has recorded. This n1 leaves them out of the snapshot.
      focus: [n1]
    - when: event 12
      say: >
        The snapshot adds up to 290 coins, although the bank has 300.
      focus: [n1, n2]
    - when: event 6
      restored: true
      say: >
        This time n1 records the ten coins as in flight: they came before the marker of n2.
      focus: [n1]
    - when: event 17
      say: >
        100, 90 and 100 coins, and ten in flight, make 300.
  source:
    - 'Chandy and Lamport, Distributed Snapshots, 1985'
  challenge:
    say: 'Make a snapshot miss some coins.'
    mutant: cut-forgets-channels
    goal: consistent-cut/total
    max_actions: 3
    requests: ['pay to=n1 amount=10', 'snapshot']
    hint: 'Let n2 pay, and start the snapshot at the branch that the coins have not reached yet.'
