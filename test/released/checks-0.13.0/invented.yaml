maelstrom: {bin: ./node.cjs, workload: txn-rw-register, consistency_models: [read-uncommitted], node_count: 1, time_limit: 1s, rate: 10}
