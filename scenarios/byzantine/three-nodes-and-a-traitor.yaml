# yaml-language-server: $schema=../../schema/scenario.schema.json
name: three nodes cannot agree when one of them is a traitor
description: >
  Lamport, Shostak and Pease, "The Byzantine Generals Problem" (TOPLAS 1982), show that there is no
  solution with one traitor among three. The commander n1 gives n2 and n3 different orders. Each
  lieutenant hears the other report a different order, and cannot tell which of the two is lying.
  With three replicas, PBFT has f = 0 and a quorum of two, so the lieutenants execute different
  requests. A fourth replica would prevent this.
protocol: pbft
options: { max_batch: 1 }
cluster_config: { nodes: 3, failure_tolerance: 1 }
network_assumptions: { latency_ms: 10, byzantine: true }
workload: { clients: 2, operations: { kind: register, reads: 0.3 } }
duration: 10s
seed: 1
faults:
  - { at: 500ms, byzantine: n1, behaviours: [equivocate] }
invariants: [pbft/agreement]
expect: { pbft/agreement: violates }
beyond_tolerance: true
