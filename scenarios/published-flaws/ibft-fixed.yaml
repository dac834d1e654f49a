# yaml-language-server: $schema=../../schema/scenario.schema.json
# For `schism search`; see README.md.
name: Istanbul BFT with its fix
protocol: ./ibft.ts
cluster_config: { nodes: 4 }
options: { fixed: true }
seed: 1
