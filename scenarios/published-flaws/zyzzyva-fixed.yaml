# yaml-language-server: $schema=../../schema/scenario.schema.json
# For `schism search`; see README.md.
name: Zyzzyva with its fix
protocol: ./zyzzyva.ts
cluster_config: { nodes: 4 }
network_assumptions: { byzantine: true }
options: { fixed: true }
seed: 1
