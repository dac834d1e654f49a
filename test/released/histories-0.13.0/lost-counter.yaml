name: a counter is lost
programs:
  app: { run: ./lost-counter.mjs }
duration: 1s
seed: 1
