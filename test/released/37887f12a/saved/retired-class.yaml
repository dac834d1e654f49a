name: a class with every retired key
protocol: ../trusting.mjs
cluster_config: { nodes: 4 }
network_assumptions:
  byzantine: [ n1 ]
  lies_ignore_headers: true
  lies_ignore_labels: true
  lies_signed_by_fields: true
  loss: 0
  duplicate: 0
  partition_probability: 0
disk: { grouped_writes: true, mixed_states: true, sync_ms: 0 }
earlier_bugs: [ submit-hides-overflow ]
seed: run/6
schedule:
  - fire n1 propose
  - deliver n4<-n1 Propose
  - lie:
      message: n2<-n1
      how: invent
      instead:
        type: Propose
        header:
          slot: 1
          value: 6
        signature:
          signer: n1
          tag: 1470553119
  - deliver n2<-n1 Propose header={slot:1,value:6} signature={signer:n1,tag:1470553119}
after_schedule: stop
expect:
  consensus/agreement: violates
