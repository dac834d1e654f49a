# yaml-language-server: $schema=../../schema/scenario.schema.json
# For `schism search`; see README.md.
name: EPaxos as published
protocol: ./epaxos.ts
cluster_config: { nodes: 3 }
options: { fixed: false }
seed: 1
