# yaml-language-server: $schema=../../schema/scenario.schema.json
name: two transactions read a list and write it back, and one append is lost
description: >
  Read-modify-write without a conflict check. The mutant does not check whether the key was written
  after the transaction started, so the later commit overwrites the earlier one (Berenson et al.
  1995, P4). The fix is the paper's rule that the first committer wins: see percolator.
protocol: percolator
mutants: [lost-update-rmw]
cluster_config: { nodes: 3 }
network_assumptions: { latency_ms: 5 }
workload: { clients: 2, operations: list-append }
duration: 5s
seed: 1
invariants: [history/strong-snapshot-isolation]
expect: { history/strong-snapshot-isolation: violates }
