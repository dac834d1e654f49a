name: a service reads the error of a gateway as JSON
programs:
  api: { run: ../api.mjs, env: { API_TOKEN: made-up-token-7d41c0 } }
  app: { run: ../app.mjs, after: [ api ], env: { API_TOKEN: made-up-token-7d41c0 } }
client: ../client.mjs
clients: 1
checks: [ no-exit, recovery, no-hang, graceful-shutdown ]
separate_packages: [ immer ]
strict: '0.14.0'
duration: 582ms
allowed_faults:
  error-reply:
    - api
usual_run:
  duration: 1s
machine: mild
seed: 737869557
faults:
  - at: 0us
    for: 74ms
    error-reply:
      nodes:
        - api
      count: 1
