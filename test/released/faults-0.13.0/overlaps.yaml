protocol: raft
cluster_config: { nodes: 3 }
workload: { clients: 1 }
faults:
  - { at: 10ms, for: 100ms, crash: n3 }
  - { at: 50ms, for: 200ms, crash: n3 }
  - { at: 20ms, for: 100ms, isolate: n2 }
  - { at: 60ms, for: 100ms, isolate: n2 }
  - { at: 100ms, for: 200ms, disk: { nodes: [n1, n2], problem: slow, by: 150ms } }
duration: 500ms
seed: 1
