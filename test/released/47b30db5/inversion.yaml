name: a read of a quorum register returns an older value than an earlier read
protocol: quorum-register
cluster_config: { nodes: 3 }
workload: { clients: 3, operations: register }
options: { write_back: false }
