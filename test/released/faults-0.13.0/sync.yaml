programs:
  app: { run: ./sync.mjs }
faults:
  - { at: 0s, for: 2s, disk: { nodes: app, problem: slow, by: 500ms } }
duration: 1s
seed: 1
