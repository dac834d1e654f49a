name: a greeting must arrive only once
programs:
  inbox: { run: ./inbox.mjs }
  greeter: { run: ./greeter.mjs }
always: ./rules.mjs
faults: { kill: [greeter] }
duration: 3s
