# yaml-language-server: $schema=../../schema/scenario.schema.json
name: leaders commit too early, which only some schedules expose
description: >
  The bug of Figure 8 (commit-old-term) on a fault-free network. No invariant is violated, and a
  test like this would never fail. Use it to try `schism search`, which finds a sequence of about 18
  events that loses a committed entry.
protocol: raft
cluster_config: { nodes: 3 }
workload: { clients: 2 }
duration: 3s
seed: 8
mutants: [commit-old-term]
# This early warning would aim the search at the bug. An unknown bug has no such help.
skip: [raft/commit-in-own-term]
expect: holds
