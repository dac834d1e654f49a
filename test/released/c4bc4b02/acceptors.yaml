name: two changes of acceptors overlap
protocol: multi-paxos
options: { acceptors: [n1, n2, n3], window: 4, reads: lease }
cluster_config: { nodes: 5 }
workload: { clients: 0 }
duration: 1600ms
seed: 1
faults:
  - { at: 1000ms, delay: { median: 300ms, shape: fixed }, for: 5ms }
  - { at: 1001ms, request: { node: '{leader}', type: put, key: x, value: '1' } }
  - { at: 1006ms, request: { node: '{leader}', type: change-membership, add: n4, remove: n3 } }
  - { at: 1046ms, request: { node: '{leader}', type: change-membership, add: n5 } }
