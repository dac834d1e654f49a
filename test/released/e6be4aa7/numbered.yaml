name: a Byzantine node that is no host
programs:
  app: { run: ./late.mjs, count: 4 }
network_assumptions: { byzantine: [n1] }
duration: 1s
seed: 1
