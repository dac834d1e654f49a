name: a WebAssembly module of interface 1
protocol: ./backup.wasm
cluster_config: { nodes: 3 }
workload: { clients: 2, operations: register }
duration: 200ms
seed: 1
