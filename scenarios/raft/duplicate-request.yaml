# yaml-language-server: $schema=../../schema/scenario.schema.json
name: a response is lost, the client retries, and its word is appended twice
description: >
  Clients append words to a string, and one in five messages between clients and servers is lost. If
  a response is lost, the word is already appended, but the client cannot know and retries with the
  same id. The mutant keeps no sessions, so the leader appends the word again. Watch the same
  request reach a leader twice, and a read return the word twice. The fix is to remember each
  client's last request: duplicate-request-cured (paper §8; dissertation §6.3).
protocol: raft
mutants: [retry-no-dedup]
cluster_config: { nodes: 3, failure_tolerance: 1 }
network_assumptions: { latency_ms: 5 }
workload:
  clients: 2
  operations: { kind: append, keys: 1, reads: 0.5 }
  arrivals: { kind: closed, pause_min: 20ms, pause_max: 60ms }
retry: { attempt_timeout_ms: 100 }
duration: 5s
seed: 1
faults:
  - { at: 1s, loss: { probability: 0.2, between: [c1, c2] } }
invariants: [history/exactly-once]
expect: { history/exactly-once: violates }
