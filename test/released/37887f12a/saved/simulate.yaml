name: the programs of sim.mjs
programs:
  api:
    run: ../api.mjs
    env:
      API_TOKEN: made-up-token-7d41c0
  app:
    run: ../app.mjs
    after:
      - api
    env:
      API_TOKEN: made-up-token-7d41c0
client: ./client-5258c10ade5b4a01.cjs
clients: 1
duration: 573ms
allowed_faults:
  error-reply:
    - api
strict: 0.14.0
machine: mild
usual_run:
  duration: 1s
test:
  file: sim.mjs
seed: 2
faults:
  - at: 0us
    for: 80ms
    error-reply:
      nodes:
        - api
      count: 1
