# yaml-language-server: $schema=../../schema/scenario.schema.json
name: two transactions wait for each other's locks forever
description: >
  Each transaction locks keys in the order of its steps. One holds the first key and wants the
  second, and another does the opposite. There is no deadlock policy, so both wait, and soon all
  other transactions wait for them. Watch the confirmed operations stop. There are five fixes, each
  in its own scenario: deadlock-cured-by-detection, -by-timeout, -by-wait-die, -by-wound-wait and
  -by-ordering.
protocol: two-phase-commit
options: { deadlocks: none }
cluster_config: { nodes: 3 }
network_assumptions: { latency_ms: 5 }
workload:
  clients: 4
  operations: { kind: list-append, keys: 3, reads: 0.3, max_steps: 3 }
duration: 5s
seed: 1
invariants: [transactions/atomicity, transactions/no-deadlock, history/linearizable]
expect: { transactions/no-deadlock: violates }
