name: two processes run the first migration of knex
programs:
  db:
    run: postgres
    options:
      engine: server
  app: { run: ./knex-migrate.js, count: 2, env: { FIXED: 'no' } }
allowed_faults: []
duration: 3s
seed: 1
