# yaml-language-server: $schema=../../schema/scenario.schema.json
name: latency rises steeply as the load nears the capacity of the leader
description: >
  The leader receives a request and two acknowledgements for each write, at 2 ms each. Vary
  workload.arrivals.per_second (docs/studies.md).
protocol: raft
cluster_config: { nodes: 3, message_cost_ms: 2 }
network_assumptions: { latency_ms: 0.5, fifo: true }
workload:
  clients: 20
  operations: { kind: map, keys: 100, hot_keys: 0, hot: 0, reads: 0 }
  arrivals: { kind: poisson, per_second: 50, queue: shared }
retry: { attempt_timeout_ms: 1000 }
duration: 10s
seed: 1
expect: holds
