name: Byzantine faults in a cluster that does not allow them
protocol: raft
cluster_config: { nodes: 4 }
random_faults: { kinds: [byzantine] }
schedule: [{ amnesia: n1 }]
