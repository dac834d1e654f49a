# yaml-language-server: $schema=../../schema/scenario.schema.json
# For `schism search`; see README.md.
name: Istanbul BFT as published
protocol: ./ibft.ts
cluster_config: { nodes: 4 }
options: { fixed: false }
seed: 1
