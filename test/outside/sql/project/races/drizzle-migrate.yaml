name: two processes run one migration of drizzle
programs:
  db:
    run: postgres
    options:
      engine: server
      # An earlier migration has made drizzle's own table.
      schema: >
        CREATE TABLE counter (n int); INSERT INTO counter VALUES (0); CREATE SCHEMA drizzle;
        CREATE TABLE drizzle.__drizzle_migrations (id serial, hash text, created_at bigint)
  app: { run: ./drizzle-migrate.js, count: 2, env: { FIXED: 'no' } }
allowed_faults: []
duration: 3s
seed: 1
