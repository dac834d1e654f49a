name: a service reads the error of a gateway as JSON
programs:
  api: { run: ./api.mjs, env: { API_TOKEN: made-up-token-7d41c0 } }
  app: { run: ./app.mjs, after: [api], env: { API_TOKEN: made-up-token-7d41c0 } }
client: ./client.mjs
clients: 1
checks: [no-exit, recovery, no-hang, graceful-shutdown]
separate_packages: [immer]
faults: { error-reply: [api] }
strict: '0.14.0'
duration: 1s
