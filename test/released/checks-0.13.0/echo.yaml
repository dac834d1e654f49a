maelstrom: {bin: ./node.cjs, workload: echo, node_count: 1, time_limit: 2s, operations: [{at: 1s, client: c1, body: {type: echo, echo: {b: 1, a: 2}}}]}
