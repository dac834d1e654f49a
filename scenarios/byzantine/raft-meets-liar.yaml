# yaml-language-server: $schema=../../schema/scenario.schema.json
name: one Byzantine server breaks a protocol that tolerates only crashes
description: >
  Raft tolerates crashes but trusts every message. Half a second after its election, the leader
  turns Byzantine and sends two halves of the cluster different entries for the same log positions.
  Both halves acknowledge, and the leader commits. 100 ms later, two servers have applied different
  commands at one position. Having 3f+1 servers does not help, because followers never compare what
  they received. That is the job of PBFT's prepare phase (Castro and Liskov, 1999, §4.2); see
  equivocating-primary.
protocol: raft
cluster_config: { nodes: 4, failure_tolerance: 1 }
network_assumptions: { latency_ms: 10, byzantine: true }
workload: { clients: 2, operations: { kind: register, reads: 0.3 } }
duration: 10s
seed: 1
faults:
  - { when: leader elected, after: 500ms, byzantine: '{leader}', behaviours: [equivocate] }
invariants: [raft/state-machine-safety]
expect: { raft/state-machine-safety: violates }
beyond_tolerance: true
