name: Byzantine nodes in all the wrong places
protocol: raft
cluster_config: { nodes: 5 }
network_assumptions: { byzantine: true }
faults:
  - { at: 1s, byzantine: n2, behaviours: [equivocte] }
  - { at: 2s, byzantine: [n3], probability: 2 }
  - { at: 2s, byzantine: n7 }
  - { at: 3s, crash: n1, behaviours: [silent] }
  - { at: 3s, byzantine: n4 }
  - { at: 3s, lie: { message: n1<-n5 AppendEntries, filed: term, add: 1 } }
