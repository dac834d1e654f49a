name: Raft serves a scripted request and a client
protocol: raft
cluster_config: { nodes: 3 }
workload: { clients: 1, limit: 6 }
duration: 600ms
seed: 1
faults:
  - { at: 350ms, request: { node: '{leader}', type: put, key: x, value: 1 } }
  - { at: 400ms, for: 100ms, crash: n3 }
