# yaml-language-server: $schema=../../schema/scenario.schema.json
name: a write that first queries the newest timestamp is never lost to a fast clock
description: >
  The same as lost-update, with the same clocks, but a write queries a majority for the newest
  timestamp and picks the next higher one (Lynch and Shvartsman 1997). This costs one more round
  trip, and clocks no longer matter: Schism warns that the fault hit nothing, because no node reads
  its clock. Watch the Query before each write's Propagate.
protocol: quorum-register
options: { timestamps: logical }
cluster_config: { nodes: 3, failure_tolerance: 1 }
network_assumptions: { latency_ms: 5 }
workload:
  clients: 2
  operations: { kind: register, reads: 0.5 }
  arrivals: { kind: closed, pause_min: 20ms, pause_max: 40ms }
duration: 5s
seed: 1
faults:
  - { at: 0s, clock-step: { nodes: n1, by: 300ms } }
shows: [next-timestamp]
expect: holds
