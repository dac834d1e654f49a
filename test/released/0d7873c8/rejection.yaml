name: a rejection has no handler
programs:
  app: { run: ./rejection.mjs }
faults: [kill]
duration: 2s
