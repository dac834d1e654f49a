# yaml-language-server: $schema=../../schema/scenario.schema.json
name: two workers sell tickets from one Postgres row
description: >
  Each sale reads the count and writes it back in one transaction, at the default level, READ
  COMMITTED. A search finds two transactions that overlap and sell the same ticket.
programs:
  db:
    run: postgres
    options:
      engine: server
      schema: CREATE TABLE tickets (sold int); INSERT INTO tickets VALUES (0)
  worker: { run: ./lost-update/worker.ts, count: 2 }
always: ./lost-update/rules.ts
faults: [kill, break, partition, pause]
duration: 2s
seed: 1
