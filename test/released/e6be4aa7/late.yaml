name: the order of timers after a pause
programs:
  app: { run: ./late.mjs }
faults: [pause]
duration: 3s
