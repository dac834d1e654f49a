name: interest must be paid only once
programs:
  bank: { run: ./interest.mjs }
always: ./rules.mjs
faults: { kill: [bank] }
duration: 3s
