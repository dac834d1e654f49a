maelstrom: {bin: ./node.cjs, workload: lin-kv, node_count: 1, time_limit: 1s, rate: 10}
