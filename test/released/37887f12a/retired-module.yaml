name: a module with every retired key
protocol: ./module.mjs
cluster_config: { nodes: 3 }
network_assumptions: { shared_messages: true }
disk: { mixed_states: true }
