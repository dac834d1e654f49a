# yaml-language-server: $schema=../../schema/scenario.schema.json
name: one silent primary costs a timeout and two in a row cost three, then the cluster resumes
description: >
  n1, the primary of view 0, crashes. n2, the primary of view 1, also crashes before it can start
  its view. The backups wait 250 ms for a request, ask for view 1, wait as long again, and ask for
  view 2 with a doubled timeout (Castro and Liskov 1999, §4.4, §4.5.2). n1 has restarted by then,
  which a quorum of three requires. n3 starts view 2, and the waiting requests are executed.
protocol: pbft
options: { view_change_ms: 250 }
cluster_config: { nodes: 4, failure_tolerance: 1 }
network_assumptions: { latency_ms: 5 }
workload: { clients: 3, operations: register }
retry: { attempt_timeout_ms: 200 }
duration: 6s
seed: 1
faults:
  - { at: 1s, crash: n1, for: 600ms }
  - { at: 1450ms, crash: n2, for: 3s }
expect: holds
