name: an account that may be overdrawn
programs:
  account: { run: ./account.mjs, env: { LIMIT: -1 } }
always: ./rules.mjs
faults:
  - { at: 150ms, kill: account, for: 50ms }
duration: 1s
seed: 1
