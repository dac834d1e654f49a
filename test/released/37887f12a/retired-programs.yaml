name: programs with every retired key
programs:
  api: { run: ./api.mjs, env: { API_TOKEN: made-up-token-7d41c0 } }
  app: { run: ./app.mjs, after: [api], env: { API_TOKEN: made-up-token-7d41c0 } }
client: ./client.mjs
clients: 1
checks: [no-exit, recovery, no-hang, graceful-shutdown]
separate_packages: [immer]
faults: { error-reply: [api] }
duration: 1s
earlier_faults: true
machine:
  host_details: true
  minimal_proc: true
  still_clocks: true
  timers_by_time: true
  early_deadlines: true
  uncounted_429: true
  ignored_nulls: true
