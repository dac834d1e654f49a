name: a late heartbeat confirms a read of a later term
protocol: raft
options: { reads: read-index }
cluster_config: { nodes: 3 }
workload: { clients: 6, operations: { kind: register, reads: 0.95 } }
retry: { attempt_timeout_ms: 200 }
duration: 5500ms
seed: 1
faults:
  - { at: 500ms, request: { node: '{leader}', type: transfer-leadership, to: n1 } }
  - { at: 3s, delay: { median: 1s, shape: fixed, between: [n1, n2] }, for: 50ms }
  - { at: 3100ms, request: { node: n1, type: transfer-leadership, to: n3 } }
  - { at: 3400ms, request: { node: n3, type: transfer-leadership, to: n1 } }
  - { at: 4200ms, isolate: n1, for: 1s }
