# yaml-language-server: $schema=../../schema/scenario.schema.json
name: MongoDB keeps a write that a majority has confirmed
description: >
  The cure for mongodb.yaml.
programs:
  db:
    run: mongodb
    count: 3
    options:
      # The default timeout of ten seconds needs longer runs.
      settings: { electionTimeoutMillis: 1000, heartbeatIntervalMillis: 300 }
  app: { run: ./clients/mongodb-counter.ts, count: 2, env: { W: majority } }
always: ./clients/rules.ts
sometimes: ./clients/rules.ts
faults: [partition]
machine: mild
duration: 8s
