# yaml-language-server: $schema=../../schema/scenario.schema.json
name: the head acknowledges before the tail has the update, and crashes
description: >
  The mutant chain-ack-early lets the head answer the client instead of the tail. When the head is
  partitioned, the updates that it acknowledged but had not forwarded are lost. Watch for the
  acknowledged position that the tail lacks. head-crash runs without the mutant.
protocol: chain-replication
options: { reads: confirmed }
cluster_config: { nodes: 4, failure_tolerance: 1 }
network_assumptions: { latency_ms: 5 }
workload:
  clients: 4
  operations: { kind: register, reads: 0.4 }
  arrivals: { kind: closed, pause_min: 5ms, pause_max: 20ms }
retry: { attempt_timeout_ms: 200 }
duration: 4s
seed: 1
mutants: [chain-ack-early]
faults:
  - { at: 1s, isolate: n1, for: 1s }
expect: violates
