name: a choice is announced before it is durable
protocol: ./module.mjs
cluster_config: { nodes: 3 }
network_assumptions: { shared_messages: false }
strict: '0.14.0'
