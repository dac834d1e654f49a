name: two processes upsert one row with Prisma
programs:
  db:
    run: postgres
    options:
      engine: server
      schema: CREATE TABLE counter (id int PRIMARY KEY, n int)
  app: { run: ./prisma-upsert.js, count: 2, env: { FIXED: 'no' } }
allowed_faults: []
duration: 3s
seed: 1
