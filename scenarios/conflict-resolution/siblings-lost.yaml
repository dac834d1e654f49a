# yaml-language-server: $schema=../../schema/scenario.schema.json
name: per-server version vectors mistake a concurrent write for an overwrite
description: >
  With the mutant version-vector-per-server (Preguiça et al. 2012), two clients write through one
  server without having read each other's value. The server numbers the writes 1 and 2, so the
  second appears to have seen the first. Watch a sibling vanish that the second client never read.
  The fix is in siblings.
protocol: conflict-resolution
options: { type: version-vectors }
cluster_config: { nodes: 3, failure_tolerance: 1 }
network_assumptions: { latency_ms: 5 }
workload:
  clients: 3
  operations: { kind: register, reads: 0.3 }
  arrivals: { kind: closed, pause_min: 20ms, pause_max: 60ms }
  limit: 30
duration: 6s
seed: 1
mutants: [version-vector-per-server]
invariants: [conflict-resolution/unseen-stays]
expect: violates
