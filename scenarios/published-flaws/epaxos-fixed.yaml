# yaml-language-server: $schema=../../schema/scenario.schema.json
# For `schism search`; see README.md.
name: EPaxos with its fix
protocol: ./epaxos.ts
cluster_config: { nodes: 3 }
options: { fixed: true }
seed: 1
