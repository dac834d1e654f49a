name: a class trusts its first node
protocol: ../trusting.mjs
cluster_config: { nodes: 4 }
network_assumptions: { byzantine: [ n1 ], loss: 0, duplicate: 0, partition_probability: 0 }
strict: '0.14.0'
disk:
  sync_ms: 0
seed: run/6
schedule:
  - fire n1 propose
  - lie:
      message: n4<-n1
      how: invent
      instead:
        type: Propose
        header:
          slot: 1
          value: 6
        signature:
          signer: n1
          tag: -2
  - deliver n4<-n1 Propose header={slot:1,value:6} signature={signer:n1,tag:1357038322}
  - deliver n2<-n1 Propose
after_schedule: stop
expect:
  consensus/agreement: violates
