name: a class trusts its first node
protocol: ../trusting.mjs
cluster_config: { nodes: 4 }
network_assumptions: { byzantine: [ n1 ], loss: 0, duplicate: 0, partition_probability: 0 }
disk:
  sync_ms: 0
seed: run/2
schedule:
  - fire n1 propose
  - deliver n4<-n1 Propose
  - lie:
      message: n2<-n1 Propose#612d456e
      how: corrupt
      field: header.value
      add: 1
  - deliver n2<-n1 Propose
after_schedule: stop
expect:
  consensus/agreement: violates
# Schism wrote this scenario, and replaces it unless it is edited (4e5b68c0ee5e9618).
