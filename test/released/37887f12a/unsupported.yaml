name: a program starts a thread
programs:
  app: { run: ./unsupported.mjs }
faults: [kill]
duration: 1s
