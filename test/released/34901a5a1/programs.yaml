name: a service reads the error of a gateway as JSON
programs:
  api: { run: ./api.mjs, env: { API_TOKEN: made-up-token-92be15 } }
  app: { run: ./app.mjs, after: [api], env: { API_TOKEN: made-up-token-92be15 } }
client: ./client.mjs
clients: 1
faults: { error-reply: [api] }
duration: 1s
machine: { new_pids: false, staggered_starts: false }
