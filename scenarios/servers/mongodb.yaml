# yaml-language-server: $schema=../../schema/scenario.schema.json
name: 'MongoDB rolls back a write with w: 1'
description: >
  A primary that is cut off confirms a write that the next primary lacks. It needs
  `micromamba install -c conda-forge mongodb`.
programs:
  db:
    run: mongodb
    count: 3
    options:
      # The default timeout of ten seconds needs longer runs.
      settings: { electionTimeoutMillis: 1000, heartbeatIntervalMillis: 300 }
  app: { run: ./clients/mongodb-counter.ts, count: 2, env: { W: '1' } }
always: ./clients/rules.ts
sometimes: ./clients/rules.ts
faults: [partition]
machine: mild
duration: 8s
