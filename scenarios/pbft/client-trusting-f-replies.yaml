# yaml-language-server: $schema=../../schema/scenario.schema.json
name: a client that trusts f replies accepts a Byzantine replica's result
description: >
  A client may accept a result only after f + 1 matching replies, because one of them is then
  correct (Castro and Liskov 1999, §2 and §4.1). This client accepts f replies, which here is one.
  The correct replicas always agree, but the Byzantine n2 sends wrong results. When it answers
  first, the client accepts a wrong value for the register. Without the mutant
  pbft-client-f-replies, the same Byzantine node is harmless.
protocol: pbft
mutants: [pbft-client-f-replies]
cluster_config: { nodes: 4, failure_tolerance: 1 }
network_assumptions: { latency_ms: 5, byzantine: true }
workload: { clients: 2, operations: { kind: register, reads: 0.5 } }
duration: 2500ms
seed: 1
faults:
  - { at: 1s, byzantine: n2, behaviours: [corrupt], probability: 0.5 }
expect: { history/linearizable: violates }
