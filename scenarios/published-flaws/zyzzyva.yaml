# yaml-language-server: $schema=../../schema/scenario.schema.json
# For `schism search`; see README.md.
name: Zyzzyva as published
protocol: ./zyzzyva.ts
cluster_config: { nodes: 4 }
network_assumptions: { byzantine: true }
options: { fixed: false }
seed: 1
