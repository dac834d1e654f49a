# yaml-language-server: $schema=../../schema/scenario.schema.json
name: three servers are replaced by three others while clients write
description: >
  Two joint changes move a cluster from n1, n2, n3 to n4, n5, n6. The first adds two servers and
  removes two. A leader that is being removed keeps leading until its removal is committed. Then it
  steps down (dissertation §4.2.2). The second removes the last old server, and its leader crashes
  in the joint configuration. The next leader leaves that automatically once it is committed (§6).
protocol: raft
options: { members: [n1, n2, n3], pre_vote: true, check_quorum: true, snapshot_threshold: 50 }
cluster_config: { nodes: 6 }
network_assumptions: { latency_ms: 10 }
workload: { clients: 3 }
duration: 8s
seed: 1
faults:
  - {
      at: 2s,
      request: { node: '{leader}', type: change-membership, add: 'n4,n5', remove: 'n1,n2' },
    }
  - { at: 4s, request: { node: '{leader}', type: change-membership, add: n6, remove: n3 } }
  - { at: 4005ms, crash: '{leader}', for: 500ms }
shows: [enter-joint, leader-removed, enter-joint, reconfigure]
expect: holds
