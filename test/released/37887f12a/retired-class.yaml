name: a class with every retired key
protocol: ./trusting.mjs
cluster_config: { nodes: 4 }
network_assumptions:
  byzantine: [n1]
  lies_ignore_headers: true
  lies_ignore_labels: true
  lies_signed_by_fields: true
disk: { grouped_writes: true, mixed_states: true }
earlier_bugs: [submit-hides-overflow]
