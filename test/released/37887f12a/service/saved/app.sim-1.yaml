name: the programs of app.sim.test.mjs
programs:
  app:
    run: dotenv --no-expand -- npm start
    cwd: ./..
    hosts:
      - localhost
client: ./client-89b47714c2a33731.cjs
duration: 501ms
allowed_faults:
  kill:
    - app
checks:
  - no-exit
  - recovery
  - no-hang
  - graceful-shutdown
skip:
  - programs/stops-in-time
usual_run:
  duration: 10s
machine: mild
calls:
  client-1: []
  client-2: []
test:
  file: app.sim.test.mjs
seed: 1
faults:
  - at: 0us
    for: 1ms
    kill:
      - app
