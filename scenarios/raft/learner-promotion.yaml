# yaml-language-server: $schema=../../schema/scenario.schema.json
name: a server joins as a learner, and becomes a voter once it has caught up
description: >
  n4 joins a cluster of three that already has a long log. As a voter it would count immediately,
  and if another server failed, commits would stall until n4 had the whole log. So it joins as a
  learner (dissertation §4.2.1). An early request to promote it is rejected. Two seconds later, n4
  has caught up and becomes the fourth voter.
protocol: raft
options: { members: [n1, n2, n3], max_entries: 4 }
cluster_config: { nodes: 4 }
network_assumptions: { latency_ms: 10 }
workload: { clients: 3, arrivals: { kind: closed, pause_min: 5ms, pause_max: 10ms } }
duration: 6s
seed: 2
faults:
  - { at: 2s, request: { node: '{leader}', type: change-membership, learn: n4 } }
  - { at: 2040ms, request: { node: '{leader}', type: change-membership, add: n4 } }
  - { at: 4s, request: { node: '{leader}', type: change-membership, add: n4 } }
shows: [reconfigure, change-refused, reconfigure]
expect: holds
