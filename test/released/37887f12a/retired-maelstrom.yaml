name: a Maelstrom node with a retired key
maelstrom: { bin: ./echo.cjs, workload: echo, node_count: 1, time_limit: 2s }
machine: { inexact_maelstrom: true }
