# yaml-language-server: $schema=../../schema/scenario.schema.json
name: Raft replaces a crashed leader sooner with a little randomness in its timeouts
description: >
  After Figure 16 of the Raft paper: five servers on a LAN, logs of different lengths, and a
  heartbeat at half of the shortest timeout. Vary options.election_timeout_ms (docs/studies.md).
protocol: raft
cluster_config: { nodes: 5 }
network_assumptions: { latency_ms: 0.1 }
# Inferred from the shortest failovers in the figure's data. The paper does not state it.
disk: { sync_ms: 3 }
options: { election_timeout_ms: [150, 300], heartbeat_ms: 75 }
# n1 leads from 6 ms on, so it sends heartbeats at 81 and 156 ms.
schedule: [expire n1 election]
faults:
  # n4 and n5 miss entries. n1 does not hear them, so it never repairs their logs.
  - { at: 90ms, one-way: { from: [n4, n5], to: n1 } }
  - { at: 90ms, partition: [[n1], [n5]], for: 30ms }
  - { at: 95ms, request: { node: n1, type: put, key: x, value: '1' } }
  - { at: 105ms, partition: [[n1], [n4]], for: 15ms }
  - { at: 110ms, request: { node: n1, type: put, key: x, value: '2' } }
  # Halfway between two heartbeats.
  - { at: 194ms, crash: n1 }
# This check would end the slowest elections, and so remove them from the figures.
skip: [raft/liveness]
duration: 8s
seed: 1
expect: holds
