# yaml-language-server: $schema=../../schema/scenario.schema.json
name: a saga whose last step fails compensates all the others, even across a crash
description: >
  A list holds five elements. A step that finds it full fails, and the earlier steps are compensated
  in reverse order (Garcia-Molina and Salem 1987). Nodes crash during sagas, and the saga log
  records each saga's progress and direction. Eventually every saga is completed or compensated.
protocol: saga
options: { capacity: 5 }
cluster_config: { nodes: 3 }
network_assumptions: { latency_ms: 5 }
workload:
  clients: 4
  operations: { kind: list-append, keys: 3, reads: 0.4, renew_after: 8 }
duration: 8s
seed: 1
faults:
  - { at: 1s, crash: n1, for: 300ms }
  - { at: 3s, crash: n2, for: 300ms }
  - { at: 5s, crash: n3, for: 300ms }
expect: holds
